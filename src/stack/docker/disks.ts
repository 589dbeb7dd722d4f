/** A node's disks in Docker. Each volume of the Compose file exists once for each disk. */
import type { Service } from '../compose/model.ts';
import type { Disk, DiskFile } from '../runtime.ts';
import { filesIn } from './data.ts';
import type { DockerEngine } from './engine.ts';
import { unlessPresent } from './errors.ts';
import { listVolumes } from './listing.ts';
import { ROLE_LABEL } from './names.ts';

/** The disk's name, at the end of a volume's. */
const DISK_SUFFIX = /-dsc-(scratch|temporary|session-\d+)$/;

/** The same service, with this disk's volumes. */
export function onDisk(service: Service, disk: Disk): Service {
  const volumes = service.volumes.map(({ volume, target }) => ({
    volume: volumeOnDisk(volume, disk),
    target,
  }));
  return { ...service, volumes };
}

export function volumeOnDisk(volume: string, disk: Disk): string {
  return `${volume}-dsc-${disk}`;
}

/** Does nothing if it exists. */
export function createVolume(
  { docker }: DockerEngine,
  Name: string,
  Labels: Record<string, string>,
): Promise<void> {
  return unlessPresent(docker.getVolume(Name), docker.createVolume({ Name, Labels }));
}

export function diskOfVolume(name: string): Disk {
  return (DISK_SUFFIX.exec(name)?.[1] ?? 'compose') as Disk;
}

/**
 * Reads a disk through a container that's never started, because the engine has no other way to open a volume.
 * @param labels the project's `dscLabels`
 * @param image finds any image, for that container
 */
export async function* readVolumes(
  engine: DockerEngine,
  disk: Disk,
  labels: Record<string, string>,
  image: () => Promise<string>,
): AsyncIterable<DiskFile> {
  const inProject = await listVolumes(engine, [`dsc.project=${labels['dsc.project']}`, 'dsc.service']);
  const volumes = inProject.filter(({ Name }) => diskOfVolume(Name) === disk);
  if (volumes.length === 0) return;
  const container = await engine.docker.createContainer({
    Image: await image(),
    Labels: { ...labels, [ROLE_LABEL]: 'reader' },
    HostConfig: { NetworkMode: 'none', Binds: volumes.map(({ Name }) => `${Name}:/${Name}:ro`) },
  });
  await using _container = { [Symbol.asyncDispose]: () => container.remove() };
  for (const { Name, Labels } of volumes) {
    const service = Labels['dsc.service']!;
    for await (const [path, content] of filesIn(container, `/${Name}`)) yield { service, path, content };
  }
}
