/** Saves files as Windows does. */
import { readFile, writeFile } from 'node:fs/promises';

export const ENCODINGS = {
  'UTF-8 with a byte order mark': (text: string) => Buffer.from(`\ufeff${text}`),
  'UTF-16': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'big-endian UTF-16': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
};

export async function saveAs(encoding: keyof typeof ENCODINGS, file: string, firstLine = ''): Promise<void> {
  const text = firstLine + (await readFile(file, 'utf8'));
  await writeFile(file, ENCODINGS[encoding](text.replaceAll('\n', '\r\n')));
}
