/** Docker's part of stack/shared-disk.ts. */
import { buffer, text } from 'node:stream/consumers';
import type { ComposeModel } from '../compose/model.ts';
import type { Disk } from '../runtime.ts';
import { createVolume, volumeOnDisk } from './disks.ts';
import { type DockerEngine, findEngine } from './engine.ts';
import { onEngine, unless } from './errors.ts';
import { listVolumes } from './listing.ts';
import { dscLabels, names, PROJECT_LABEL, ROLE_LABEL } from './names.ts';
import { proxyImage } from './proxy.ts';

/**
 * Copies a project's volumes from Compose's names to a disk's, and then removes the originals.
 * @param commit called in between. Until then, the move can start over.
 */
export function moveComposeVolumes(
  home: string,
  model: ComposeModel,
  disk: Disk,
  commit: () => Promise<void>,
): Promise<void> {
  return onEngine("moving the nodes' data", async () => {
    const engine = await findEngine(process.env, 'any-machine');
    if (!engine.found) throw new Error(engine.why);
    const { project } = model;
    const labels = dscLabels(project, home);
    const present = (await listVolumes(engine, [`${PROJECT_LABEL}=${project}`])).map(({ Name }) => Name);
    const copied: string[] = [];
    for (const service of model.services) {
      for (const { volume } of service.volumes) {
        const from = names.volume(project, volume);
        if (!present.includes(from)) continue;
        const to = names.volume(project, volumeOnDisk(volume, disk));
        await createVolume(engine, to, { ...labels, 'dsc.service': service.name });
        await copyVolume(engine, { from, to }, await proxyImage(engine, model), labels);
        copied.push(from);
      }
    }
    await commit();
    for (const name of copied) await unless([404, 409], engine.docker.getVolume(name).remove({}));
  });
}

/** Goes through a container that's never started. The archive has the folder itself, so that it keeps its owner. */
async function copyVolume(
  { docker }: DockerEngine,
  { from, to }: { from: string; to: string },
  image: string,
  labels: Record<string, string>,
): Promise<void> {
  const container = await docker.createContainer({
    Image: image,
    Labels: { ...labels, [ROLE_LABEL]: 'reader' },
    HostConfig: { NetworkMode: 'none', Binds: [`${from}:/from/data:ro`, `${to}:/to/data`] },
  });
  await using _container = { [Symbol.asyncDispose]: () => container.remove() };
  const archive = await buffer(await container.getArchive({ path: '/from/data' }));
  await text(await container.putArchive(archive, { path: '/to' }));
}
