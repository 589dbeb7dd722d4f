import { readFile } from 'node:fs/promises';
import { UserError } from '../../machine/user-error.ts';

/**
 * Reads a Dockerfile's ENTRYPOINT, which containers and local processes both run. It must be in JSON form.
 * @param file absolute path of the Dockerfile
 * @throws UserError if the file or such an ENTRYPOINT is missing
 */
export async function readEntrypoint(file: string): Promise<string[]> {
  const text = await readFile(file, 'utf8').catch((cause) => {
    throw new UserError(`${file} is missing.`, {
      code: 'dockerfile-missing',
      why: 'It says how to start a node.',
      fix: 'dsc start puts missing files back; it never overwrites yours.',
      cause,
    });
  });
  const line = text.split('\n').findLast((row) => /^ENTRYPOINT\s/i.test(row));
  try {
    return JSON.parse(line?.replace(/^ENTRYPOINT\s+/i, '') ?? '') as string[];
  } catch (cause) {
    throw new UserError(`${file} has no ENTRYPOINT in JSON form.`, {
      code: 'dockerfile-entrypoint',
      why: 'dsc starts nodes with it, both in containers and as processes.',
      fix: 'It should look like this: ENTRYPOINT ["node", "main.ts"]',
      cause,
    });
  }
}

/** The folder in the image where the program runs: the Dockerfile's last WORKDIR. */
export async function readWorkdir(file: string): Promise<string> {
  const text = await readFile(file, 'utf8').catch(() => '');
  const line = text.split('\n').findLast((row) => /^WORKDIR\s/i.test(row));
  return line?.replace(/^WORKDIR\s+/i, '').trim() ?? '/';
}
