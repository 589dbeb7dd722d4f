import { nodePackages } from '../../course/workspace/node-packages.ts';
import { packagePath } from '../../machine/package-root.ts';
import { UserError } from '../../machine/user-error.ts';
import type { Report } from '../runtime.ts';
import { ensureBaseImages, OFFICIAL_IMAGES, PACKAGE_LISTS, packageImage } from './base-images.ts';
import type { Engine } from './engine.ts';
import { filesBelow, type ImageFile } from './image-files.ts';
import { buildImage } from './images.ts';

/**
 * Gets a base image that has the course's packages. The official ones don't, so each new stack would download them.
 * @throws UserError if the image or the packages aren't available
 */
export async function fetchImage(
  engine: Engine,
  language: keyof typeof PACKAGE_LISTS,
  report: Report,
  signal?: AbortSignal,
): Promise<void> {
  const isOfficial = Object.keys(await ensureBaseImages(engine, [language], report)).length === 0;
  if (!isOfficial) return;
  const what = OFFICIAL_IMAGES[language];
  report(`adding the course's packages to ${what}`);
  const { steps, files } = language === 'node' ? await nodeRecipe() : pythonRecipe();
  const dockerfile = { path: 'Dockerfile', text: [`FROM ${what}`, ...steps].join('\n') };
  const names = { tags: [await packageImage(language)], labels: { 'dsc.packages': language } };
  const options = { what, dockerfile: dockerfile.path, buildargs: {}, ...names, signal };
  await buildImage(engine, [dockerfile, ...files], options).catch((error: unknown) => {
    if (!(error instanceof UserError) || error.code !== 'build-failed') throw error;
    throw new UserError(`The course's packages couldn't be added to ${what}.`, {
      code: error.code,
      why: error.why ?? '',
      fix: 'Check that containers can reach the network, or start your nodes with --runtime process.',
    });
  });
}

type Recipe = { steps: string[]; files: ImageFile[] };

async function nodeRecipe(): Promise<Recipe> {
  const trees = [...nodePackages()].map(([name, from]) => filesBelow(from, `packages/${name}/`, () => false));
  return { steps: ['COPY packages /node_modules'], files: (await Promise.all(trees)).flat() };
}

function pythonRecipe(): Recipe {
  const pip = ['python3', '-m', 'pip', 'install', '--no-cache-dir', '-r', '/requirements.txt'];
  return {
    steps: ['COPY requirements.txt /', `RUN ${JSON.stringify(pip)}`],
    files: [{ path: 'requirements.txt', from: packagePath(PACKAGE_LISTS.python) }],
  };
}
