import { readFile } from 'node:fs/promises';

/**
 * Reads JSON that dsc or Docker wrote. A damaged file counts as missing, so that it can't stop a command.
 * @param isWhole checks that the value has everything its readers need; throwing counts as false
 * @returns undefined if the file is missing or damaged
 */
export async function readJson<T>(file: string, isWhole: (value: any) => boolean): Promise<T | undefined> {
  try {
    const value = JSON.parse(await readFile(file, 'utf8'));
    return isWhole(value) ? (value as T) : undefined;
  } catch {
    return undefined;
  }
}
