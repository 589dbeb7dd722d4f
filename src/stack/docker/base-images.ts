/** The images that Dockerfiles start from. */
import { UserError } from '../../machine/user-error.ts';
import type { Report } from '../runtime.ts';
import type { Environment } from './client-config.ts';
import type { DockerEngine } from './engine.ts';
import { DockerProblem, onEngine } from './errors.ts';
import { recentFailure, rememberFailure } from './failed-pulls.ts';
import { ensureHostImage } from './host-image.ts';
import { hasImage } from './listing.ts';
import { type BaseLanguage, MADE_BY_DSC, OFFICIAL_IMAGES } from './names.ts';
import { addPackages, packageImageName } from './package-images.ts';
import { PullFailed, requireImage } from './pull.ts';

/** The variables that select base images in the Compose files. */
const VARIABLES = { node: 'NODE_IMAGE', python: 'PYTHON_IMAGE', go: 'GO_IMAGE' } as const;

/** Only a pull that takes longer than this to fail is remembered, ms. Others are simply tried at every start. */
const SLOW_FAILURE_MS = 10_000;

export interface BaseImages {
  /** The image of each language that was asked for. */
  variables: { NODE_IMAGE?: string; PYTHON_IMAGE?: string; GO_IMAGE?: string };
  /** For the learner: which images are fallback images, and why. */
  warnings: string[];
}

export interface BaseImageOptions {
  report: Report;
  signal?: AbortSignal | undefined;
  /** An image that one of the `VARIABLES` names here is used as it is. Default: this process's environment. */
  environment?: Environment;
}

/**
 * Makes sure that the engine has a base image for each language: the official one, or if that can't be pulled, a
 * fallback image made from this machine's programs. Either one gets the course's packages.
 * @throws DockerProblem; the signal's reason
 */
export function ensureBaseImages(
  engine: DockerEngine,
  languages: readonly BaseLanguage[],
  { report, signal, environment = process.env }: BaseImageOptions,
): Promise<BaseImages> {
  const images: BaseImages = { variables: {}, warnings: [] };
  const ensure = async (language: BaseLanguage): Promise<string> => {
    const given = environment[VARIABLES[language]];
    const official = OFFICIAL_IMAGES[language];
    if (given && given !== official && !MADE_BY_DSC.test(given)) {
      await requireImage(engine, given, report, signal);
      return given;
    }
    const ready = await packageImageName(language, official);
    if (await hasImage(engine, ready)) return ready;
    const failure = await tryToPull(engine, official, report, signal);
    if (!failure) return addPackages(engine, language, official, report, signal);
    const fallbackImage = await makeFallbackImage(engine, language, failure, report, signal);
    images.warnings.push(
      `${failure.message} ${failure.why} ${failure.fix} For now, dsc uses a fallback image made from this machine's programs, and it'll try again later.`,
    );
    return addPackages(engine, language, fallbackImage, report, signal);
  };
  return onEngine('getting the base images', async () => {
    for (const language of languages) images.variables[VARIABLES[language]] = await ensure(language);
    return images;
  });
}

/** @returns undefined if the engine has the image now */
async function tryToPull(
  engine: DockerEngine,
  name: string,
  report: Report,
  signal: AbortSignal | undefined,
): Promise<PullFailed | undefined> {
  if (await hasImage(engine, name)) return undefined;
  const recent = await recentFailure(name);
  if (recent) return recent;
  const began = performance.now();
  try {
    await requireImage(engine, name, report, signal);
    return undefined;
  } catch (error) {
    if (!(error instanceof PullFailed)) throw error;
    if (performance.now() - began > SLOW_FAILURE_MS) await rememberFailure(name, error);
    return error;
  }
}

/** @param failure why a fallback image is needed */
async function makeFallbackImage(
  engine: DockerEngine,
  language: BaseLanguage,
  failure: PullFailed,
  report: Report,
  signal: AbortSignal | undefined,
): Promise<string> {
  try {
    return await ensureHostImage(engine, language, report, signal);
  } catch (cause) {
    signal?.throwIfAborted();
    if (!(cause instanceof UserError)) throw cause;
    const why = [failure.why, cause.message, cause.why].join(' ').trim();
    throw new DockerProblem(failure.message, { code: 'no-base-image', why, fix: failure.fix ?? '', cause });
  }
}
