/** The images of a project's services. */

import type { Build, ComposeModel, Service } from '../compose/model.ts';
import type { Report } from '../runtime.ts';
import { blameBuild } from './blame.ts';
import { BuildFailed, type BuildOptions, buildImage } from './build.ts';
import { buildContext } from './build-context.ts';
import { readDockerfile, readStages } from './dockerfile.ts';
import type { DockerEngine } from './engine.ts';
import { unless } from './errors.ts';
import type { ImageFile } from './image-files.ts';
import { listImages } from './listing.ts';
import { names, PROJECT_LABEL } from './names.ts';
import { PullFailed, requireImage } from './pull.ts';
import { removeImages } from './remove.ts';

/**
 * Builds or pulls every service's image and names it the way Compose does. Services with the same code share
 * one build. Removes the images that were replaced, but doesn't touch any container.
 * @param labels what to label the images with
 * @throws what `blameBuild` returns; the signal's reason
 */
export async function prepareImages(
  engine: DockerEngine,
  { project, services }: ComposeModel,
  labels: Record<string, string>,
  report: Report,
  signal?: AbortSignal,
): Promise<void> {
  for (const group of Map.groupBy(services, ({ build, image }) => JSON.stringify(build ?? image)).values()) {
    const { build, image } = group[0]!;
    if (!build) {
      await requireImage(engine, image!, report, signal);
      continue;
    }
    const options = {
      what: group.map(({ name }) => name).join(', '),
      tags: group.map(({ name }) => names.image(project, name)),
      labels: { ...labels, [PROJECT_LABEL]: project },
      dockerfile: await readDockerfile(build),
      report,
      buildargs: build.args,
      signal,
    };
    try {
      const files = await buildContext(build);
      if (engine.product === 'Podman') await keepStages(engine, project, build, files, options);
      await buildImage(engine, files, options);
    } catch (error) {
      if (error instanceof BuildFailed || error instanceof PullFailed) throw await blameBuild(error, build);
      throw error;
    }
  }
  await removeReplaced(engine, project);
}

/** The id of a service's image, or undefined if it hasn't been built yet. */
export async function imageId(
  engine: DockerEngine,
  project: string,
  service: Service,
): Promise<string | undefined> {
  const name = service.build ? names.image(project, service.name) : service.image!;
  const image = await unless([404], engine.docker.getImage(name).inspect());
  return image?.Id;
}

/**
 * Unlike BuildKit, Podman has no cache apart from its images. So the last stage, and each one with a name, becomes an
 * image that outlives the stack. Then the next start doesn't have to download or compile anything.
 */
async function keepStages(
  engine: DockerEngine,
  project: string,
  build: Build,
  files: ImageFile[],
  options: BuildOptions,
): Promise<void> {
  const earlier = (await readStages(build)).slice(0, -1).flatMap(({ name }) => name ?? []);
  const common = { ...options, labels: { 'dsc.build': project } };
  const tag = `dsc-build:${options.tags[0]}`;
  for (const target of earlier)
    await buildImage(engine, files, { ...common, target, tags: [`${tag}-${target}`] });
  await buildImage(engine, files, { ...common, tags: [tag] });
}

/** Removes the project's images that newer ones replaced, except those that a container still uses. */
async function removeReplaced(engine: DockerEngine, project: string): Promise<void> {
  const lists = ['dsc.project', 'dsc.build'].map((label) => listImages(engine, [`${label}=${project}`]));
  const images = (await Promise.all(lists)).flat();
  await removeImages(
    engine,
    images.flatMap(({ id, tags }) => (tags.length === 0 ? id : [])),
  );
}
