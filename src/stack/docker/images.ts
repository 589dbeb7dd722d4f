import { ExitCode, UserError } from '../../machine/user-error.ts';
import { isLeftOut } from '../code-version.ts';
import { readBuildStages } from '../compose/dockerfile.ts';
import type { Build, ComposeModel, Service } from '../compose/model.ts';
import type { Report } from '../runtime.ts';
import { didNotBuild } from '../startup/node-did-not-start.ts';
import { jsonLines, requireImage } from './base-images.ts';
import type { Engine } from './engine.ts';
import { statusOf, unless } from './errors.ts';
import { filesBelow, type ImageFile, tarOf } from './image-files.ts';
import { listImages } from './listing.ts';
import { names, PROJECT_LABEL } from './names.ts';
import { removeImages } from './remove.ts';

/** How many lines of a failed build's output to show. */
const SHOWN_LINES = 15;

/**
 * Builds or pulls every service's image and names it the way Compose does. Services with the same code share
 * one build. Removes the images that were replaced.
 * @param labels what to label the images with
 * @throws NodeDidNotStart if the code doesn't compile; UserError `build-failed` with the last lines of the output
 */
export async function prepareImages(
  engine: Engine,
  model: ComposeModel,
  labels: Record<string, string>,
  report: Report,
  signal?: AbortSignal,
): Promise<void> {
  const builds = new Map<string, { build: Build; services: string[] }>();
  for (const { name, build, image } of model.services) {
    if (build) {
      const key = JSON.stringify([build.context, build.dockerfile, Object.entries(build.args).sort()]);
      const same = builds.get(key) ?? { build, services: [] };
      same.services.push(name);
      builds.set(key, same);
    } else await requireImage(engine, image!, report);
  }
  // Waits for all builds even if one fails, because a build in the background would leave its image behind.
  const results = await Promise.allSettled(
    [...builds.values()].map(async ({ build, services }) => {
      const tags = services.map((service) => names.image(model.project, service));
      const stages = await readBuildStages(build);
      const files = await filesBelow(build.context, '', isLeftOut, { directories: true });
      const steps = stages.flatMap((stage) => stage.steps);
      const what = services.join(', ');
      const common = { what, dockerfile: build.dockerfile, buildargs: build.args, steps, signal };
      // Earlier stages get a name that outlives the stack, so that the next build can reuse their layers.
      const cached: string[] = [];
      for (const { name } of stages.slice(0, -1)) {
        if (!name) continue;
        report(`building your program (stage "${name}" of the Dockerfile)`);
        const tag = `dsc-build:${tags[0]}-${name}`;
        const options = { target: name, labels: { 'dsc.build': model.project }, tags: [tag], cached };
        await buildImage(engine, files, { ...common, ...options });
        cached.push(tag);
      }
      report(`building ${what}`);
      await buildImage(engine, files, {
        ...common,
        labels: { ...labels, [PROJECT_LABEL]: model.project },
        tags,
        cached,
      });
    }),
  );
  const failed = results.find((result) => result.status === 'rejected');
  if (failed) throw failed.reason;
  await removeReplaced(engine, labels['dsc.project']!);
}

/** The id of a service's image, or undefined if it hasn't been built yet. */
export async function imageId(
  engine: Engine,
  project: string,
  service: Service,
): Promise<string | undefined> {
  const name = service.build ? names.image(project, service.name) : service.image!;
  const image = await unless([404], engine.docker.getImage(name).inspect());
  return image?.Id;
}

export interface BuildOptions {
  /** What's being built, for error messages. */
  what: string;
  dockerfile: string;
  buildargs: Record<string, string>;
  labels: Record<string, string>;
  /** At least one. */
  tags: readonly string[];
  /** The stage to stop at. */
  target?: string;
  /** More images whose layers can be reused. */
  cached?: readonly string[];
  /** The RUN lines that fail because of the code. */
  steps?: readonly string[];
  signal?: AbortSignal | undefined;
}

/**
 * Builds an image with the classic builder, which every engine has.
 * @throws UserError `build-failed`
 */
export async function buildImage(engine: Engine, files: ImageFile[], options: BuildOptions): Promise<void> {
  const { what, tags, cached = [], steps = [], signal, ...rest } = options;
  let output = '';
  // The types allow only one tag, but the engine accepts several, and sets them all at once.
  const tagList = tags as unknown as string;
  try {
    const stream = await engine.docker.buildImage(tarOf(files), {
      ...rest,
      t: tagList,
      ...(engine.product === 'Docker' && ownLayersOnly([...tags, ...cached])),
      ...(process.env.DSC_OFFLINE && { networkmode: 'none' }),
      forcerm: true,
      ...(signal && { abortSignal: signal }),
    });
    for await (const step of jsonLines(stream)) {
      output += step.stream ?? '';
      if (step.error) throw compilerError(steps, step.error, output) ?? buildFailed(what, step.error, output);
    }
  } catch (error) {
    await removeUnfinished(engine, output).catch(() => {});
    signal?.throwIfAborted();
    // 400: the engine can't parse the Dockerfile.
    if (statusOf(error) === 400) throw buildFailed(what, (error as Error).message, output);
    throw error;
  }
}

/**
 * Allows only layers of an image's last version. Another project's layers could be removed at any moment, and the build
 * would fail. Podman doesn't have this problem, and would look for these images in a registry.
 */
function ownLayersOnly(tags: readonly string[]): { cachefrom: string } {
  return { cachefrom: JSON.stringify(tags) };
}

/** Removes the layers of a build that has failed. They have no label, so nothing could find them later. */
async function removeUnfinished(engine: Engine, output: string): Promise<void> {
  const id = [...output.matchAll(/^ ?-+> ([0-9a-f]{12})$/gm)].at(-1)?.[1];
  if (id && !(await engine.docker.getImage(id).inspect()).RepoTags?.length) await removeImages(engine, [id]);
}

/** @returns undefined unless the step that failed is one of these RUN lines */
function compilerError(steps: readonly string[], error: string, output: string): UserError | undefined {
  // Docker prints `Step 5/9 : RUN ...`, and Podman `[1/2] STEP 5/9: RUN ...`.
  const last = output.split(/^(?:\[\S+\] )?step \d+\/\d+ ?: /im).at(-1)!;
  const [line = '', ...rest] = last.split('\n');
  const step = steps.find((each) => `RUN${each}`.replace(/\s/g, '') === line.replace(/\s/g, ''));
  const printed = rest
    .filter((each) => !/^\S*( ---> |Removing intermediate container )/.test(each))
    .join('\n');
  if (step === undefined) return undefined;
  return didNotBuild(
    step.replace(/^\["|"\]$/g, '').replace(/",\s*"/g, ' '),
    printed.trim() ? printed : error,
  );
}

function buildFailed(what: string, error: string, output: string): UserError {
  const last = (output.match(/.*\S.*/g) ?? []).slice(-SHOWN_LINES).map((line) => `  ${line}`);
  return new UserError(`The image for ${what} couldn't be built.`, {
    code: 'build-failed',
    why: [error.trim(), ...last].join('\n'),
    fix: 'Correct the Dockerfile. For guided code, you can also delete it, and dsc start puts the original back.',
    exitCode: ExitCode.environment,
  });
}

/** Removes the project's images that newer ones replaced, except those that a container still uses. */
async function removeReplaced(engine: Engine, project: string): Promise<void> {
  const lists = ['dsc.project', 'dsc.build'].map((label) => listImages(engine, [`${label}=${project}`]));
  const images = (await Promise.all(lists)).flat();
  await removeImages(
    engine,
    images.flatMap(({ id, tags }) => (tags.length === 0 ? id : [])),
  );
}
