import { stripVTControlCharacters } from 'node:util';
import type Dockerode from 'dockerode';
import { rethrowIfBug } from '../../machine/bugs.ts';
import type { Report } from '../runtime.ts';
import { buildNetwork } from './build-network.ts';
import { neededImages } from './dockerfile.ts';
import type { DockerEngine } from './engine.ts';
import { DockerProblem, messageOf, statusOf } from './errors.ts';
import { type FailedStep, findFailedStep } from './failed-step.ts';
import { type ImageFile, tarOf } from './image-files.ts';
import { hasImage } from './listing.ts';
import { withLocalAliases } from './local-aliases.ts';
import { type EngineMessage, followOperation, OperationFailed } from './messages.ts';
import { requireImage } from './pull.ts';
import { removeImages } from './remove.ts';

/** How many lines of a failed step's output to show. */
const SHOWN_LINES = 8;

/**
 * The builder's version. With the string '2', dockerode would also open a session for logins, and leave it open if the
 * build is canceled. dsc needs none, because it pulls images before it builds.
 */
const BUILDKIT = 2;

export interface BuildOptions {
  /** What's being built, for error messages. */
  what: string;
  /** At least one. */
  tags: readonly string[];
  labels: Record<string, string>;
  /** Its text. */
  dockerfile: string;
  buildargs?: Record<string, string>;
  /** The stage to stop at. */
  target?: string;
  report?: Report;
  signal?: AbortSignal | undefined;
}

/** A build failed. Until a caller knows better, that's not the learner's fault. */
export class BuildFailed extends DockerProblem {
  readonly step: FailedStep;

  /** @param reason the engine's words */
  constructor(what: string, reason: string, step: FailedStep) {
    const printed = stripVTControlCharacters(step.output).match(/.*\S.*/g) ?? [];
    // For a RUN line, the engine only repeats the whole command.
    const summary = printed.length > 0 ? `${shorten(step.instruction)} failed:` : reason.trim();
    super(`The image for ${what} couldn't be built.`, {
      code: 'build-failed',
      why: [summary, ...printed.slice(-SHOWN_LINES)].join('\n  '),
      fix: "Check your network, Docker's proxy settings, and its free space (docker system df).",
    });
    this.step = step;
  }
}

function shorten(instruction: string): string {
  return instruction.replace(/(?<=^.{50}).{4,}/s, '...');
}

/**
 * Pulls the images that a Dockerfile needs, and builds it: with BuildKit, as `docker build` does, or with Podman's builder.
 * @throws BuildFailed; PullFailed; DockerProblem `docker-stalled`; the signal's reason
 */
export async function buildImage(
  engine: DockerEngine,
  files: ImageFile[],
  options: BuildOptions,
): Promise<void> {
  const { what, tags, dockerfile, buildargs = {}, report = () => {}, signal } = options;
  const images = neededImages(dockerfile, buildargs);
  for (const image of images.values()) await requireImage(engine, image, report, signal);
  report(`building the image for ${what}`);
  if (engine.product === 'Podman') return requestBuild(engine, files, options);
  await withLocalAliases(engine, { dockerfile, images, tag: tags[0]! }, (dockerfile) =>
    requestBuild(engine, files, { ...options, dockerfile }),
  );
}

async function requestBuild(engine: DockerEngine, files: ImageFile[], options: BuildOptions): Promise<void> {
  const { what, tags, labels, dockerfile, buildargs, target, signal } = options;
  const network = await buildNetwork(engine.url, process.env);
  // The engine accepts several tags, although dockerode's types don't.
  const request = {
    labels,
    ...(target && { target }),
    ...network,
    ...(engine.product === 'Docker' && { version: BUILDKIT }),
    buildargs: { ...network.buildargs, ...buildargs },
    t: tags,
    forcerm: true,
  } as unknown as Dockerode.ImageBuildOptions;
  const context = [
    ...files.filter(({ path }) => path !== 'Dockerfile'),
    { path: 'Dockerfile', text: dockerfile },
  ];
  const messages: EngineMessage[] = [];
  const start = (abortSignal: AbortSignal) =>
    engine.docker.buildImage(tarOf(context), { ...request, abortSignal });
  try {
    for await (const message of followOperation(`the image for ${what}`, start, signal))
      messages.push(message);
  } catch (error) {
    await removeUnfinished(engine, messages).catch(rethrowIfBug);
    signal?.throwIfAborted();
    // 400: the engine can't parse the Dockerfile.
    if (!(error instanceof OperationFailed) && statusOf(error) !== 400) throw error;
    throw new BuildFailed(what, messageOf(error as Error), findFailedStep(messages));
  }
}

/** Removes the layers that Podman leaves after a failed build. They have no label, so nothing could find them later. */
async function removeUnfinished(engine: DockerEngine, messages: readonly EngineMessage[]): Promise<void> {
  const output = messages.map(({ stream }) => stream ?? '').join('');
  const lastLayer = output.match(/(?<=^--> )[0-9a-f]+$/gm)?.at(-1);
  if (!lastLayer) return;
  const { RepoTags } = await engine.docker.getImage(lastLayer).inspect();
  if (!RepoTags?.length) await removeImages(engine, [lastLayer]);
}

/**
 * Builds an image that all projects share, and whose name has a hash of its content. If two commands do that at the
 * same moment, the engine can refuse the second, which then uses the first one's image.
 * @throws like `buildImage`
 */
export async function buildSharedImage(
  engine: DockerEngine,
  name: string,
  files: ImageFile[],
  options: Omit<BuildOptions, 'tags'>,
): Promise<void> {
  try {
    await buildImage(engine, files, { ...options, tags: [name] });
  } catch (error) {
    if (!(error instanceof BuildFailed && (await hasImage(engine, name)))) throw error;
  }
}
