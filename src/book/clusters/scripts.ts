import { packagePath } from '../../machine/package-root.ts';
import { FOR_PAGES } from '../../simulator/browser/bundle.ts';
import { solutionForPages } from './engine.ts';

/** What pages with clusters load, by file name. @param sessions whose nodes they run */
export async function clusterScripts(sessions: readonly number[]): Promise<Map<string, string>> {
  const { build } = await import('esbuild');
  const bundle = async (file: string, globalName = 'dscClusters') => {
    const entryPoints = [packagePath('src/web/player', file)];
    const { outputFiles } = await build({ ...FOR_PAGES, entryPoints, globalName });
    return outputFiles[0]!.text;
  };
  const files = new Map([
    ['figure.js', await bundle('main.ts')],
    ['figure.css', await bundle('figure.css')],
    // Only needed for the reader's own code, so the published book never loads it.
    ['worker.js', await bundle('worker.ts', 'dscWorker')],
  ]);
  for (const session of sessions) {
    const program = await solutionForPages(session);
    files.set(`session-${session}.js`, `(globalThis.dscPrograms??={})[${session}]=${program};`);
  }
  return files;
}
