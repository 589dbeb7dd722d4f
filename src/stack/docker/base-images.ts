import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { packagePath } from '../../machine/package-root.ts';
import { pythonEnvironment } from '../../machine/python.ts';
import { UserError } from '../../machine/user-error.ts';
import type { Report } from '../runtime.ts';
import type { Engine } from './engine.ts';
import {
  type HostImage,
  hostGoImage,
  hostNodeImage,
  hostPythonImage,
  requireSameSystem,
} from './host-image.ts';
import { tarOf } from './image-files.ts';
import { versionsOf } from './remove.ts';

export type BaseLanguage = 'node' | 'python' | 'go';

/** The default images of the Dockerfiles and Compose files. */
export const OFFICIAL_IMAGES: Readonly<Record<BaseLanguage, string>> = {
  node: 'node:24-bookworm-slim',
  python: 'python:3.13-slim-bookworm',
  go: 'golang:1.26-bookworm',
};

/** The files that list the packages that nodes import. */
export const PACKAGE_LISTS = { node: 'solutions/package.json', python: 'python/solutions/requirements.txt' };

/** The name of the official image with those packages added. Only `dsc doctor --prepare` builds it. */
export async function packageImage(language: keyof typeof PACKAGE_LISTS): Promise<string> {
  const list = await readFile(packagePath(PACKAGE_LISTS[language]));
  const hash = createHash('sha256').update(OFFICIAL_IMAGES[language]).update(list).digest('hex');
  return `dsc-packages-${language}:${hash.slice(0, 12)}`;
}

/** The variables that select other images in the Compose files. */
const VARIABLES = { node: 'NODE_IMAGE', python: 'PYTHON_IMAGE', go: 'GO_IMAGE' } as const;

/** Variables for the Compose file. If a variable is missing, the official image is used. */
export interface BaseImages {
  NODE_IMAGE?: string;
  PYTHON_IMAGE?: string;
  GO_IMAGE?: string;
}

/** How long a pull can go without receiving data before dsc gives up, ms. */
const PULL_SILENCE_MS = 15_000;

/**
 * Makes sure that the engine has base images for the nodes: the official slim ones if it has them or can pull
 * them, or else images made from this machine's own programs. The `VARIABLES` override both.
 * @param needed languages, or names of other images, which can only be pulled
 * @param options.venvPython python3 of a virtual environment, whose packages go into the Python image if it's
 *   made here
 * @throws UserError `no-base-image` if there's no way to get one
 */
export async function ensureBaseImages(
  engine: Engine,
  needed: readonly string[],
  report: Report,
  options: { venvPython?: string } = {},
): Promise<BaseImages> {
  const images: BaseImages = {};
  for (const name of needed) {
    if (!Object.hasOwn(VARIABLES, name)) {
      await requireImage(engine, name, report);
      continue;
    }
    const language = name as BaseLanguage;
    const given = process.env[VARIABLES[language]];
    const image = given || (await ensureBaseImage(engine, language, report, options.venvPython));
    if (image !== OFFICIAL_IMAGES[language]) images[VARIABLES[language]] = image;
  }
  return images;
}

async function ensureBaseImage(
  engine: Engine,
  language: BaseLanguage,
  report: Report,
  venvPython: string | undefined,
): Promise<string> {
  const prepared = language !== 'go' && (await packageImage(language));
  if (prepared && (await hasImage(engine, prepared))) return prepared;
  const official = OFFICIAL_IMAGES[language];
  if (await hasImage(engine, official)) return official;
  const made = await versionsOf(engine, `dsc-base-${language}`);
  // Once dsc has made an image here, it doesn't try the registry again, so that later starts are fast.
  const refusal = made.length > 0 ? undefined : await pull(engine, official, report);
  if (made.length === 0 && !refusal) return official;
  try {
    requireSameSystem(engine.architecture);
    const image =
      language === 'python'
        ? await hostPythonImage(venvPython ?? (await pythonEnvironment(report)))
        : await (language === 'go' ? hostGoImage() : hostNodeImage());
    if (!(await hasImage(engine, image.name))) await importImage(engine, image, language, report);
    return image.name;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(`dsc couldn't get the image ${official}.`, {
      code: error.code,
      why: `${refusal ?? ''} ${error.message} ${error.why ?? ''}`.trim(),
      fix:
        error.fix ??
        `Run docker pull ${official} on a network that can reach a registry, or use --runtime process`,
      cause: error,
    });
  }
}

/** Pulls an image if the engine doesn't have it. @throws UserError `docker-pull` */
export async function requireImage(engine: Engine, name: string, report: Report): Promise<void> {
  const refusal = (await hasImage(engine, name)) ? undefined : await pull(engine, name, report);
  if (!refusal) return;
  const fix = `Check the image's name. Run docker pull ${name} on a network that can reach a registry, or use --runtime process`;
  throw new UserError(refusal, { code: 'docker-pull', fix });
}

export async function hasImage(engine: Engine, name: string): Promise<boolean> {
  try {
    await engine.docker.getImage(name).inspect();
    return true;
  } catch (error) {
    if ((error as { statusCode?: number }).statusCode === 404) return false;
    throw error;
  }
}

/** @returns undefined if the image was pulled, or else why it wasn't */
export async function pull(engine: Engine, name: string, report: Report): Promise<string | undefined> {
  if (process.env.DSC_OFFLINE) return `${name} wasn't pulled, because downloads are turned off.`;
  report(`pulling ${name}`);
  const giveUp = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const alive = () => {
    clearTimeout(timer);
    timer = setTimeout(() => giveUp.abort(), PULL_SILENCE_MS);
  };
  alive();
  try {
    const stream = await engine.docker.createImage({ fromImage: name, abortSignal: giveUp.signal });
    const done = new Map<string, string>();
    for await (const step of jsonLines(stream)) {
      alive();
      if (step.error) return `${name} couldn't be pulled: ${step.error}.`;
      if (step.id) done.set(step.id, step.status ?? '');
      const complete = [...done.values()].filter((status) => status === 'Pull complete').length;
      report(`pulling ${name} (${complete} of ${done.size} layers)`);
    }
    return undefined;
  } catch (error) {
    if (giveUp.signal.aborted) return `The registry for ${name} isn't responding.`;
    return `${name} couldn't be pulled: ${(error as Error).message.trim()}.`;
  } finally {
    clearTimeout(timer);
  }
}

async function importImage(
  engine: Engine,
  image: HostImage,
  language: BaseLanguage,
  report: Report,
): Promise<void> {
  report(
    `making a base image from this machine's ${language.replace(/^./, (first) => first.toUpperCase())} (only once)`,
  );
  const changes = [
    ...Object.entries(image.environment).map(([name, value]) => `ENV ${name}=${value}`),
    `LABEL dsc.base=${language}`,
  ];
  const archive = tarOf(await image.files());
  // The tag is part of `repo`, because Podman ignores a separate one.
  const stream = await engine.docker.importImage(archive, { repo: image.name, changes });
  for await (const step of jsonLines(stream)) {
    if (step.error) {
      throw new UserError("The base image couldn't be made.", { code: 'no-base-image', why: step.error });
    }
  }
}

/** A line of the engine's output while it pulls, imports, or builds. */
export interface EngineStep {
  stream?: string;
  status?: string;
  id?: string;
  error?: string;
  aux?: { ID?: string };
}

/**
 * The engine's response as it arrives: JSON objects, one per line. Errors are reported in the last object
 * rather than the HTTP status.
 */
export async function* jsonLines(stream: NodeJS.ReadableStream): AsyncGenerator<EngineStep> {
  let rest = '';
  const decoder = new TextDecoder();
  for await (const chunk of stream) {
    const lines = (rest + decoder.decode(chunk as Buffer, { stream: true })).split('\n');
    rest = lines.pop()!;
    for (const line of lines) if (line.trim() !== '') yield JSON.parse(line) as EngineStep;
  }
  if (rest.trim() !== '') yield JSON.parse(rest) as EngineStep;
}
