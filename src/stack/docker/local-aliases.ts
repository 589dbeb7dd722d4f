/**
 * Keeps a build from asking any registry. On the containerd image store, BuildKit asks about each image in a Dockerfile,
 * and uses the engine's copy only once that has failed, which can take a long time. The engine's API can't turn that off.
 * So during a build, each image has a second name, in a registry that refuses every connection at once.
 */
import { replaceImages } from './dockerfile.ts';
import type { DockerEngine } from './engine.ts';
import { removeImages } from './remove.ts';

/** Nothing can listen on port 0. */
const NO_REGISTRY = '127.0.0.1:0';

interface AliasOptions {
  dockerfile: string;
  /** What `neededImages` returns for it. The engine must have them all. */
  images: ReadonlyMap<string, string>;
  /** The name of the image that's being built, which keeps simultaneous builds apart. */
  tag: string;
}

/** Calls `build` with a Dockerfile that uses such names, and removes them afterward. */
export async function withLocalAliases(
  engine: DockerEngine,
  { dockerfile, images, tag }: AliasOptions,
  build: (dockerfile: string) => Promise<void>,
): Promise<void> {
  const repo = `${NO_REGISTRY}/${tag.replace(':', '-')}`;
  const aliases = new Map<string, string>();
  try {
    for (const [word, image] of images) {
      const number = String(aliases.size);
      await engine.docker.getImage(image).tag({ repo, tag: number });
      aliases.set(word, `${repo}:${number}`);
    }
    await build(replaceImages(dockerfile, aliases));
  } finally {
    await removeImages(engine, [...aliases.values()]);
  }
}
