import { resolve } from 'node:path';
import dockerignore from '@balena/dockerignore';
import { readText } from '../../machine/files/files.ts';
import { isLeftOut } from '../code-version.ts';
import type { Build } from '../compose/model.ts';
import { filesBelow, type ImageFile } from './image-files.ts';

/** The package's types describe an ES module, but it exports this function directly. */
const createMatcher = dockerignore as unknown as typeof dockerignore.default;

/** The files to send to the engine: all of the code that `.dockerignore` doesn't exclude. */
export async function buildContext({ context, dockerfile }: Build): Promise<ImageFile[]> {
  const read = (name: string) => readText(resolve(context, name));
  const patterns = (await read(`${dockerfile}.dockerignore`)) ?? (await read('.dockerignore')) ?? '';
  const matcher = createMatcher({ ignorecase: false }).add(patterns);
  // A pattern with "!" can bring back a file in an ignored folder.
  const hasExceptions = /^\s*!/m.test(patterns);
  const isSkipped = (name: string, path: string) =>
    isLeftOut(name, path) || (!hasExceptions && matcher.ignores(path));
  const files = await filesBelow(context, '', isSkipped, { directories: true });
  return files.filter(({ path }) => !matcher.ignores(path));
}
