import type Dockerode from 'dockerode';
import { until } from '../../machine/wait.ts';
import { portIsGivenBack } from '../ports.ts';
import { type Disk, isKept } from '../runtime.ts';
import { diskOfVolume } from './disks.ts';
import type { DockerEngine } from './engine.ts';
import { statusOf, unless } from './errors.ts';
import { type ListedImage, listContainers, listImages, listNetworks, listVolumes } from './listing.ts';
import { names, ownedByThisUser, PROJECT_LABEL } from './names.ts';

/** How long to wait for the engine to remove a container, ms. */
const REMOVAL_MS = 30_000;

/** How many times to start over because something new appeared in the project. */
const ROUNDS = 5;

/**
 * Removes the containers, networks, and volumes with dsc's or Compose's labels for a project, including what earlier
 * or interrupted commands left behind. The disks with the learner's data stay.
 */
export async function removeProject(engine: DockerEngine, project: string): Promise<void> {
  const { docker } = engine;
  const labels = [`dsc.project=${project}`, `${PROJECT_LABEL}=${project}`];
  const isDisposable = (volume: string) =>
    volume === names.compiled(project) || !isKept(diskOfVolume(volume));
  for (let round = 1; ; round++) {
    const containers = await found(labels, (label) => listContainers(engine, label));
    await Promise.all(containers.map(({ Id }) => removeContainer(engine, Id)));
    // Otherwise, the next start would take a port that's still forwarded for another program's.
    const ports = engine.isLocal ? containers.flatMap(({ Ports }) => Ports) : [];
    await Promise.all(ports.map(({ PublicPort }) => PublicPort && portIsGivenBack(PublicPort, 'docker')));
    const networks = await found(labels, (label) => listNetworks(engine, label));
    const volumes = (await found(labels, (label) => listVolumes(engine, label))).filter(({ Name }) =>
      isDisposable(Name),
    );
    const removals = await Promise.allSettled([
      ...networks.map(({ Id }) => removeNetwork(engine, Id)),
      ...volumes.map(({ Name }) => unless([404], docker.getVolume(Name).remove({}))),
    ]);
    const failed = removals.find((removal) => removal.status === 'rejected');
    if (!failed) break;
    // Still in use: an interrupted command has just created another container with this network or volume.
    const [networkInUse, volumeInUse] = [403, 409].map((status) => statusOf(failed.reason) === status);
    const isLast = round === ROUNDS;
    if (!(networkInUse || volumeInUse) || (isLast && (volumeInUse || containers.length > 0))) {
      throw failed.reason;
    }
    // Some engines lose track of a network's containers. The leftover network is harmless, and the next start
    // reuses it.
    if (isLast) break;
  }
}

/** A volume that dsc or Compose has made. */
export interface ProjectVolume {
  project: string;
  disk: Disk;
  /** Whether dsc has made it for this user, on this machine. */
  isOwn: boolean;
}

/** Removes the chosen volumes, and first their projects' containers, because even a stopped one holds on to its volumes. */
export async function removeVolumes(
  engine: DockerEngine,
  isChosen: (volume: ProjectVolume) => boolean,
): Promise<void> {
  const projectOf = ({ Labels }: Dockerode.VolumeInspectInfo) =>
    Labels['dsc.project'] ?? Labels[PROJECT_LABEL]!;
  const all = await found(['dsc.project', PROJECT_LABEL], (label) => listVolumes(engine, label));
  const chosen = all.filter((volume) =>
    isChosen({
      project: projectOf(volume),
      disk: diskOfVolume(volume.Name),
      isOwn: ownedByThisUser(volume.Labels),
    }),
  );
  for (const project of new Set(chosen.map(projectOf))) await removeProject(engine, project);
  await Promise.all(chosen.map(({ Name }) => unless([404], engine.docker.getVolume(Name).remove({}))));
}

/** Removes the images that dsc or Compose built for a project. The base images and the build cache stay. */
export async function removeProjectImages(engine: DockerEngine, project: string): Promise<void> {
  const images = await listImages(engine, [`${PROJECT_LABEL}=${project}`]);
  // If someone has given an image another name, it stays under that name.
  const isOwn = (tag: string) => tag.startsWith(`${project}-`);
  await removeImages(
    engine,
    images.flatMap(({ id, tags }) => (tags.length === 0 ? id : tags.filter(isOwn))),
  );
}

/** Images that outlive a stack, and their labels. There's a new one for each version of dsc or a language, or each project. */
const SHARED_IMAGES = {
  'dsc-proxy': 'dsc.proxy',
  'dsc-base-node': 'dsc.base',
  'dsc-base-python': 'dsc.base',
  'dsc-base-go': 'dsc.base',
  'dsc-packages-node': 'dsc.packages',
  'dsc-packages-python': 'dsc.packages',
  'dsc-grade': 'dsc.grade',
  'dsc-build': 'dsc.build',
};

/** The versions of a shared image, newest first, each with only the tags that dsc gave it. */
async function versionsOf(engine: DockerEngine, name: keyof typeof SHARED_IMAGES): Promise<ListedImage[]> {
  return (await listImages(engine, [SHARED_IMAGES[name]]))
    .map((image) => ({ ...image, tags: image.tags.filter((tag) => tag.startsWith(`${name}:`)) }))
    .filter(({ tags }) => tags.length > 0)
    .sort((a, b) => b.created - a.created);
}

/** A week, in s. Another checkout might still be using images that are newer. */
const A_WEEK = 7 * 24 * 3600;

/**
 * Removes shared images that are more than a week old, except the newest version of each and those that a
 * container uses. Build stages are only a cache, so they all go.
 * @param now epoch seconds
 */
export async function removeOldImages(engine: DockerEngine, now = Date.now() / 1000): Promise<void> {
  for (const name of Object.keys(SHARED_IMAGES) as (keyof typeof SHARED_IMAGES)[]) {
    const isOld = ({ created }: ListedImage, index: number) =>
      name === 'dsc-build' || (index > 0 && now - created > A_WEEK);
    const tags = (await versionsOf(engine, name)).filter(isOld).flatMap(({ tags }) => tags);
    await removeImages(engine, tags);
  }
}

/**
 * Removes images by id or tag, except those in use. The engine also removes layers that nothing else needs, and reports an
 * error if another removal has just deleted the same layers. That error is ignored, because the image is gone by then.
 */
export async function removeImages({ docker }: DockerEngine, images: readonly string[]): Promise<void> {
  for (const name of images) {
    try {
      // Never by force: Podman would also remove the containers that use it, and the same goes for volumes.
      await unless([404, 409], docker.getImage(name).remove());
    } catch (error) {
      if (!/unrecognized image ID/i.test(String(error))) throw error;
    }
  }
}

export async function removeContainer(engine: DockerEngine, id: string): Promise<void> {
  const container = engine.docker.getContainer(id);
  // 409: it's already being removed.
  await unless([404, 409], container.remove({ force: true, v: true }));
  await until(async () => (await unless([404], container.inspect())) === undefined, {
    withinMs: REMOVAL_MS,
    what: `the engine to remove the container ${id.slice(0, 12)}`,
  });
}

/** Disconnects other containers first, because a network in use can't be removed. */
async function removeNetwork(engine: DockerEngine, id: string): Promise<void> {
  const network = engine.docker.getNetwork(id);
  const info = await unless([404], network.inspect());
  const strangers = Object.keys((info?.Containers as Record<string, unknown> | undefined) ?? {});
  await Promise.all(
    strangers.map((Container) => unless([404], network.disconnect({ Container, Force: true }))),
  );
  await unless([404], network.remove());
}

/** Lists objects with any of the labels, without duplicates. */
async function found<T extends { Id?: string; Name?: string }>(
  labels: readonly string[],
  list: (label: string[]) => Promise<T[]>,
): Promise<T[]> {
  const lists = await Promise.all(labels.map((label) => list([label])));
  return [...new Map(lists.flat().map((thing) => [thing.Id ?? thing.Name, thing])).values()];
}
