import type Dockerode from 'dockerode';
import type { DockerEngine } from './engine.ts';
import { unless } from './errors.ts';
import { ROLE_LABEL, SERVICE_LABEL } from './names.ts';

// Everything that dsc looks up in an engine is listed here, and checked again, because what's found might be deleted
// next. An engine's filters only shorten the list: some versions of Podman match any label instead of all of them.

/** Each label is `name=value`, or only a name if any value will do. An object must have all of them. */
type Labels = readonly string[];

/**
 * Containers that dsc or Compose created, running or not. A container that's made by hand from one of dsc's images
 * inherits that image's labels, so it needs more than those to count.
 */
export async function listContainers(
  { docker }: DockerEngine,
  labels: Labels,
): Promise<Dockerode.ContainerInfo[]> {
  const found = await docker.listContainers({ all: true, filters: { label: [...labels] } });
  const isManaged = ({ Labels }: Dockerode.ContainerInfo) =>
    ROLE_LABEL in Labels || (SERVICE_LABEL in Labels && 'com.docker.compose.oneoff' in Labels);
  // Docker Desktop can say null.
  for (const container of found) container.Ports ??= [];
  return found.filter(has(labels)).filter(isManaged);
}

export async function listNetworks(
  { docker }: DockerEngine,
  labels: Labels,
): Promise<Dockerode.NetworkInspectInfo[]> {
  return (await docker.listNetworks({ filters: { label: [...labels] } })).filter(has(labels));
}

export async function listVolumes(
  { docker }: DockerEngine,
  labels: Labels,
): Promise<Dockerode.VolumeInspectInfo[]> {
  const { Volumes } = await docker.listVolumes({ filters: { label: [...labels] } });
  return (Volumes ?? []).filter(has(labels));
}

export interface ListedImage {
  id: string;
  /** Epoch seconds. */
  created: number;
  /** `dsc-proxy:3f2a`, without what Podman puts in front. Empty if a newer image has taken them all. */
  tags: string[];
}

export async function listImages({ docker }: DockerEngine, labels: Labels): Promise<ListedImage[]> {
  const found = await docker.listImages({ filters: { label: [...labels] } });
  return found.filter(has(labels)).map(({ Id, Created, RepoTags }) => ({
    id: Id,
    created: Created,
    tags: (RepoTags ?? [])
      .filter((tag) => tag !== '<none>:<none>')
      .map((tag) => tag.replace(/^(docker\.io\/library|localhost)\//, '')),
  }));
}

export async function hasImage({ docker }: DockerEngine, name: string): Promise<boolean> {
  // 400: that isn't a valid name.
  return (await unless([400, 404], docker.getImage(name).inspect())) !== undefined;
}

function has(labels: Labels): (object: { Labels?: Record<string, string> | null | undefined }) => boolean {
  return ({ Labels }) => {
    const present = Object.entries(Labels ?? {}).flatMap(([name, value]) => [name, `${name}=${value}`]);
    return labels.every((label) => present.includes(label));
  };
}
