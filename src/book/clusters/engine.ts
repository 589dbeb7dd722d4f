import { cp } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { Script } from 'node:vm';
import type { BuildOptions, Plugin } from 'esbuild';
import { deriveTree } from '../../course/derive/derive-tree.ts';
import { loadLesson } from '../../course/lessons/sessions.ts';
import { createCodeFolder } from '../../machine/files/cache-folder.ts';
import { removeFolder, writeTree } from '../../machine/files/files.ts';
import { moduleExtension, packagePath } from '../../machine/package-root.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import { buildPageProgram, FOR_PAGES } from '../../simulator/browser/bundle.ts';
import type { Story } from '../../web/player/story.ts';

/** The code that simulates clusters in pages, as an expression: the module `observe/playback/cluster-run.ts`. */
export async function engineForPages(): Promise<string> {
  const { build } = await import('esbuild');
  const entry = join(import.meta.dirname, `../../observe/playback/cluster-run${moduleExtension}`);
  const { outputFiles } = await build({ ...FOR_PAGES, entryPoints: [entry], globalName: 'engine' });
  return `(() => { ${outputFiles[0]!.text}; return engine; })()`;
}

/** The value of an expression for pages, in this process. */
export function evaluate<Value>(expression: string): Value {
  return new Script(expression).runInThisContext();
}

/** Our solution for a session, as an expression in JavaScript: a `CompiledProgram`. */
export async function solutionForPages(session: number): Promise<string> {
  const { system } = await loadLesson(session);
  return programForPages(system, async (folder) =>
    writeTree(folder, await deriveTree('typescript', { session, kind: 'snapshot' })),
  );
}

/**
 * A learner's code, as an expression in JavaScript: a `CompiledProgram`.
 * @param code the folder with their TypeScript files
 */
export function codeForPages(code: string, system: string, main?: string): Promise<string> {
  const filter = (path: string) => basename(path) !== 'node_modules';
  return programForPages(system, (folder) => cp(code, folder, { recursive: true, filter }), main);
}

/** @param write writes the system's code into a folder @returns an expression: a `CompiledProgram` */
async function programForPages(
  system: string,
  write: (folder: string) => Promise<unknown>,
  main?: string,
): Promise<string> {
  const folder = createCodeFolder('page');
  try {
    await write(folder);
    return await buildPageProgram(folder, system, main);
  } finally {
    await removeFolder(folder);
  }
}

/** Loaded once, because a book has many clusters. */
let engine: Promise<string> | undefined;
const programs = new Map<number, Promise<string>>();

/** Runs a story's cluster in this process, in the same way as a page does. */
export async function runOf({ plan, actions }: Pick<Story, 'plan' | 'actions'>): Promise<ClusterRun> {
  const { session } = plan.about;
  engine ??= engineForPages();
  const program = programs.get(session) ?? solutionForPages(session);
  programs.set(session, program);
  const module = evaluate<typeof import('../../observe/playback/cluster-run.ts')>(await engine);
  return new module.ClusterRun(evaluate(await program), plan, actions);
}

/** A page loads only the systems that it shows. Each comes with its session's script, which adds it to this object. */
const LOADED_SYSTEMS = '(globalThis.dscSystems??={})';

const withoutSystems: Plugin = {
  name: 'without-systems',
  setup: ({ onLoad }) =>
    onLoad({ filter: /[\\/]systems[\\/]all\.ts$/ }, () => ({
      contents: `export const SYSTEMS = ${LOADED_SYSTEMS};`,
    })),
};

/** What pages with clusters load, by file name. @param sessions whose nodes they run */
export async function clusterScripts(sessions: readonly number[]): Promise<Map<string, string>> {
  const { build } = await import('esbuild');
  const bundle = async (options: BuildOptions) => {
    const { outputFiles } = await build({ ...FOR_PAGES, ...options, write: false });
    return outputFiles[0]!.text;
  };
  const player = (file: string) => ({ entryPoints: [packagePath('src/web/player', file)] });
  const plugins = [...FOR_PAGES.plugins, withoutSystems];
  const files = new Map([
    ['figure.js', await bundle({ ...player('main.ts'), globalName: 'dscClusters', plugins })],
    ['figure.css', await bundle(player('figure.css'))],
    ['run.css', await bundle({ entryPoints: [packagePath('src/web/editor/run.css')] })],
    // Only needed for the reader's own code, so the published book never loads it.
    ['worker.js', await bundle({ ...player('worker.ts'), globalName: 'dscWorker' })],
  ]);
  for (const session of sessions) {
    const { system } = await loadLesson(session);
    const contents = `import { ${system} } from './${system}.ts'; ${LOADED_SYSTEMS}.${system} = ${system};`;
    const addSystem = await bundle({ stdin: { contents, resolveDir: packagePath('src/systems', system) } });
    const program = await solutionForPages(session);
    files.set(`session-${session}.js`, `${addSystem}(globalThis.dscPrograms??={})[${session}]=${program};`);
  }
  return files;
}
