import { mkdir, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { atomicWrite, temporaryName } from '../../machine/files/atomic-write.ts';
import { nameFile } from '../../machine/files/files.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';

/** Creates the report's folder, and makes sure that the report can be written before the checks start. */
export async function prepareReport(file: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true });
  const probe = join(dirname(file), temporaryName(basename(file)));
  await writeFile(probe, '').catch((error: unknown) => {
    throw nameFile(error, file);
  });
  await rm(probe);
  const present = await stat(file).catch(() => undefined);
  if (!present?.isDirectory()) return;
  throw new UserError(`${file} is a folder.`, {
    code: 'output-is-folder',
    fix: '--output takes the name of a file.',
    exitCode: ExitCode.usage,
  });
}

/** Replaces a file in one step. Something like /dev/stdout can't be replaced, so it's written to directly. */
export async function writeReport(file: string, text: string): Promise<void> {
  const present = await stat(file).catch(() => undefined);
  await (present?.isFile() === false ? writeFile(file, text) : atomicWrite(file, text));
}
