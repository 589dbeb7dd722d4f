import { dsc, json } from './dsc.ts';
import { MadeUpEngine } from './made-up-engine.ts';
import type { StartOutput } from './outputs.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const RING = 'typescript/store/partitioned/ring.ts';
export const MINE = '// mine\n';

export const start = async (cwd: string, ...words: string[]) =>
  json<StartOutput>(await dsc(['start', ...words, '--json'], cwd));

/** An empty folder, on a machine with a made-up engine. */
export async function emptyFolder(): Promise<string> {
  const folder = await temporaryFolder();
  await MadeUpEngine.start();
  return folder;
}
