import { readFile } from 'node:fs/promises';
import { BUNDLE_FOLDER } from '../../machine/bundle/programs.ts';
import { isBundled, packagePath } from '../../machine/package-root.ts';

/** What a page loads for the panel: each file's source, and its media type. */
export const PANEL_FILES = {
  'panel.js': { source: 'src/web/panel/main.tsx', type: 'text/javascript' },
  'panel.css': { source: 'src/web/panel/panel.css', type: 'text/css' },
};

export type PanelFile = keyof typeof PANEL_FILES;

export function isPanelFile(name: string): name is PanelFile {
  return Object.hasOwn(PANEL_FILES, name);
}

/** The build saves these in the bundle. If dsc runs from its sources, each call bundles them, so edits show at once. */
export async function panelFile(name: PanelFile): Promise<string> {
  if (isBundled) return readFile(packagePath(BUNDLE_FOLDER, name), 'utf8');
  const { build } = await import('esbuild');
  const entryPoints = [PANEL_FILES[name].source];
  const options = { absWorkingDir: packagePath(), bundle: true, format: 'esm', write: false } as const;
  const { outputFiles } = await build({ ...options, entryPoints });
  return outputFiles[0]!.text;
}
