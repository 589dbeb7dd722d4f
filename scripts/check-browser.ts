/**
 * Checks the types of the code for pages against what browsers have. Part of `npm run lint`.
 *
 * The compiler also follows imports of types, into hundreds of files that no page loads. Those may use all of Node's
 * built-ins, so their errors don't count here. `tsc -p .` checks them.
 */
import { build } from 'esbuild';
import { execa } from 'execa';
import { packagePath } from '../src/machine/package-root.ts';
import { FOR_PAGES } from '../src/simulator/browser/bundle.ts';
import { findPaths } from './bundle/sources.ts';

/** What the scripts of the panel, the figures, and the incidents begin with. `tsconfig.browser.json` includes them. */
const ENTRY_POINTS = [
  'src/web/panel/main.tsx',
  'src/web/player/main.tsx',
  'src/web/player/page-incident.ts',
  'src/observe/playback/cluster-run.ts',
  'src/scenario/chat-person.ts',
  ...findPaths(['lessons/*/{incident,finale}.ts']),
];

/** All code in these folders counts. The figures run our solutions. */
const PAGE_FOLDERS = ['src/web/', 'book/look/', 'solutions/'];

/** The files that pages load, as paths from the repository's root. */
async function loadedFiles(): Promise<Set<string>> {
  const options = { absWorkingDir: packagePath(), entryPoints: ENTRY_POINTS, outdir: 'unwritten' };
  const { metafile } = await build({ ...FOR_PAGES, ...options, metafile: true });
  const inputs = Object.values(metafile.outputs).flatMap((output) => Object.entries(output.inputs));
  return new Set(inputs.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([file]) => file));
}

async function findErrors(): Promise<string[]> {
  const run = execa({ cwd: packagePath(), preferLocal: true, reject: false });
  const { stdout, failed, message } = await run`tsc -p tsconfig.browser.json --pretty false`;
  if (failed && stdout === '') throw new Error(message);
  const loaded = await loadedFiles();
  // An error's further lines are indented.
  const errors = stdout.split(/\n(?=\S)/).filter((error) => error !== '');
  return errors.filter((error) => {
    const file = /^(\S+\.[jt]sx?)\(\d+,\d+\)/.exec(error)?.[1];
    return !file || loaded.has(file) || PAGE_FOLDERS.some((folder) => file.startsWith(folder));
  });
}

const errors = await findErrors();
for (const error of errors) console.error(error);
process.exitCode = errors.length > 0 ? 1 : 0;
