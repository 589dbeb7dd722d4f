/** A base image with the course's packages. All sessions share it, so the packages are fetched only once. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { nodePackages } from '../../course/workspace/node-packages.ts';
import { packagePath } from '../../machine/package-root.ts';
import { downloadWheels } from '../../machine/python.ts';
import type { Report } from '../runtime.ts';
import { buildSharedImage } from './build.ts';
import type { DockerEngine } from './engine.ts';
import { filesBelow, type ImageFile } from './image-files.ts';
import { hasImage } from './listing.ts';
import type { BaseLanguage } from './names.ts';

/** Change this whenever the recipes below change, so that older images are no longer used. */
const RECIPE_VERSION = '3';

/** The files that list the packages that nodes import. Programs in Go need none. */
const PACKAGE_LISTS = { node: 'solutions/package.json', python: 'python/solutions/requirements.txt' };

/** The official image has no bytecode, and nodes can't write any. Without this, they'd compile these at every start. */
const COMPILE_IMPORTS = 'import asyncio, aiohttp.web, websockets.asyncio.server';

/** The lines of a Dockerfile after FROM, and the files that they copy. */
interface Recipe {
  steps: string[];
  files: ImageFile[];
}

/** The name that `addPackages` returns. */
export async function packageImageName(language: BaseLanguage, base: string): Promise<string> {
  if (language === 'go') return base;
  const list = await readFile(packagePath(PACKAGE_LISTS[language]));
  const hash = createHash('sha256').update(RECIPE_VERSION).update(base).update(list).digest('hex');
  return `dsc-packages-${language}:${hash.slice(0, 12)}`;
}

/**
 * Builds the image, unless it exists.
 * @param base an image that the engine has, and whose tag begins with its language's version
 * @returns the new image's name
 * @throws BuildFailed; the signal's reason
 */
export async function addPackages(
  engine: DockerEngine,
  language: BaseLanguage,
  base: string,
  report: Report,
  signal?: AbortSignal,
): Promise<string> {
  const name = await packageImageName(language, base);
  if (await hasImage(engine, name)) return name;
  report("adding the course's packages to the base image (only once)");
  const { steps, files } =
    language === 'node' ? await nodeRecipe() : await pythonRecipe(engine, base, signal);
  const dockerfile = [`FROM ${base}`, ...steps].join('\n');
  const options = { what: "the course's packages", labels: { 'dsc.packages': language }, dockerfile, signal };
  await buildSharedImage(engine, name, files, options);
  return name;
}

/**
 * dsc has these packages itself. Node finds them in the root folder from anywhere. The copy in our Dockerfiles' WORKDIR
 * lets `npm install` succeed without a network.
 */
async function nodeRecipe(): Promise<Recipe> {
  const trees = [...nodePackages()].map(([name, from]) => filesBelow(from, `packages/${name}/`, () => false));
  const steps = ['COPY packages /node_modules', 'COPY packages /app/node_modules'];
  return { steps, files: (await Promise.all(trees)).flat() };
}

/**
 * This machine's pip downloads the packages, because only it knows about a company's mirror and certificates. The
 * image's pip downloads whatever is still missing, through Docker's proxy.
 */
async function pythonRecipe(
  engine: DockerEngine,
  base: string,
  signal: AbortSignal | undefined,
): Promise<Recipe> {
  const version = /:(\d+\.\d+)/.exec(base)?.[1] ?? '';
  const wheels = await downloadWheels({ version, architecture: engine.architecture }, signal);
  const install =
    'python3 -m pip install -q --no-cache-dir --disable-pip-version-check -f /wheels -r /wheels/requirements.txt';
  return {
    steps: [
      'COPY wheels /wheels',
      `RUN ${install} --no-index 2>/dev/null || ${install} --retries 1`,
      `RUN python3 -c "${COMPILE_IMPORTS}"`,
    ],
    files: [
      { path: 'wheels/requirements.txt', from: packagePath(PACKAGE_LISTS.python) },
      ...[...wheels].map(([name, text]) => ({ path: `wheels/${name}`, text })),
    ],
  };
}
