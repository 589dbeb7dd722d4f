import { isLeftOut } from '../code-version.ts';
import type { Build } from '../compose/model.ts';
import { readDockerignore } from '../dockerfile/dockerignore.ts';
import { filesBelow, type ImageFile } from './image-files.ts';

/** The files to send to the engine: all of the code that `.dockerignore` doesn't exclude. */
export async function buildContext(build: Build): Promise<ImageFile[]> {
  const { ignores, hasExceptions } = await readDockerignore(build);
  const isSkipped = (name: string, path: string) =>
    isLeftOut(name, path) || (!hasExceptions && ignores(path));
  const files = await filesBelow(build.context, '', isSkipped, { directories: true });
  return files.filter(({ path }) => !ignores(path));
}
