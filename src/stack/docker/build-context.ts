import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import dockerignore from '@balena/dockerignore';
import { isLeftOut } from '../code-version.ts';
import type { Build } from '../compose/model.ts';
import { filesBelow, type ImageFile } from './image-files.ts';

/** The package's types describe an ES module, but it exports this function directly. */
const createMatcher = dockerignore as unknown as typeof dockerignore.default;

/** The files to send to the engine: all of the code that `.dockerignore` doesn't exclude. */
export async function buildContext({ context, dockerfile }: Build): Promise<ImageFile[]> {
  const ignoreFile = [`${dockerfile}.dockerignore`, '.dockerignore']
    .map((name) => join(context, name))
    .find(existsSync);
  const patterns = ignoreFile ? await readFile(ignoreFile, 'utf8') : '';
  const matcher = createMatcher({ ignorecase: false }).add(patterns);
  // A pattern with "!" can bring back a file in an ignored folder, so then those have to be searched, too.
  const hasExceptions = /^\s*!/m.test(patterns);
  const isSkipped = (name: string, path: string) =>
    isLeftOut(name, path) || (!hasExceptions && matcher.ignores(path));
  const files = await filesBelow(context, '', isSkipped, { directories: true });
  return files.filter(({ path }) => !matcher.ignores(path));
}
