import { Readable } from 'node:stream';
import { pack } from 'tar-stream';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { ensureBaseImages } from '../../../src/stack/docker/base-images.ts';
import type { DockerEngine } from '../../../src/stack/docker/engine.ts';
import { ensureHostImage } from '../../../src/stack/docker/host-image.ts';
import { hasImage } from '../../../src/stack/docker/listing.ts';
import { readLog } from '../../../src/stack/docker/logs.ts';
import { removeOldImages } from '../../../src/stack/docker/remove.ts';
import { requireEngine, uniqueProject } from '../../support/docker-stack.ts';

let engine: DockerEngine;
beforeAll(async () => {
  engine = await requireEngine();
});

/** Runs a command like a node: without privileges, on a read-only file system. */
async function runLockedDown(image: string, command: string[]) {
  const container = await engine.docker.createContainer({
    Image: image,
    Entrypoint: command,
    User: '10001:10001',
    Labels: { 'dsc.project': uniqueProject() },
    HostConfig: { ReadonlyRootfs: true, Init: true, CapDrop: ['ALL'], Tmpfs: { '/tmp': '' } },
  });
  try {
    await container.start();
    const { StatusCode } = await container.wait();
    const output = (await readLog(container)).map(({ text }) => text).join('\n');
    return { exitCode: StatusCode as number, output };
  } finally {
    await container.remove({ force: true });
  }
}

describe('a base image', () => {
  const report = () => {};

  test("runs TypeScript, with the course's packages", async () => {
    const { variables } = await ensureBaseImages(engine, ['node'], { report });
    const code = 'const name: string = require("ws").name; console.log(name)';
    const command = ['node', '--input-type=commonjs-typescript', '-e', code];
    expect(await runLockedDown(variables.NODE_IMAGE!, command)).toEqual({ exitCode: 0, output: 'WebSocket' });
  });

  test("runs Python 3.15 or newer, with its standard library and the course's packages", async () => {
    const { variables } = await ensureBaseImages(engine, ['python'], { report });
    const code = 'import aiohttp, websockets, ssl, sqlite3, sys, zlib; print(sys.version_info >= (3, 15))';
    expect(await runLockedDown(variables.PYTHON_IMAGE!, ['python3', '-c', code])).toEqual({
      exitCode: 0,
      output: 'True',
    });
  });

  test('that NODE_IMAGE names is used as it is', async () => {
    const environment = { NODE_IMAGE: `${uniqueProject()}:own` };
    await importImage(environment.NODE_IMAGE);
    const { variables } = await ensureBaseImages(engine, ['node'], { report, environment });
    await engine.docker.getImage(environment.NODE_IMAGE).remove();
    expect(variables).toEqual(environment);
  });

  test("can't be made from this machine for an engine with another architecture", async () => {
    await expect(ensureHostImage({ ...engine, architecture: 's390x' }, 'node', report)).rejects.toMatchObject(
      {
        code: 'no-base-image',
        why: expect.stringContaining('s390x'),
      },
    );
  });
});

test('shared images are removed after a week, except the newest version of each and those in use', async () => {
  const [unused, inUse, newest] = ['unused', 'in-use', 'newest'].map((tag) => `dsc-proxy:test-${tag}`);
  listOnlyImagesTagged('dsc-proxy:test-');
  for (const image of [unused!, inUse!]) await importImage(image);
  const user = await engine.docker.createContainer({ Image: inUse!, Cmd: ['true'] });
  // The engine's timestamps are in seconds.
  await new Promise((resolve) => setTimeout(resolve, 1_100));
  await importImage(newest!);
  try {
    await removeOldImages(engine);
    expect(await hasImage(engine, unused!)).toBe(true);
    await removeOldImages(engine, Date.now() / 1000 + 8 * 24 * 3600);
    expect(await hasImage(engine, unused!)).toBe(false);
    expect(await hasImage(engine, inUse!)).toBe(true);
    expect(await hasImage(engine, newest!)).toBe(true);
  } finally {
    await user.remove();
    for (const image of [inUse!, newest!]) await engine.docker.getImage(image).remove();
  }
});

/** Hides all other images until the test ends, because other files are using them on the same engine. */
function listOnlyImagesTagged(prefix: string): void {
  const listAll = engine.docker.listImages.bind(engine.docker);
  const spy = vi.spyOn(engine.docker, 'listImages').mockImplementation(async (options) => {
    const images = await listAll(options);
    return images.filter(({ RepoTags }) => RepoTags?.some((tag) => tag.startsWith(prefix)));
  });
  onTestFinished(() => spy.mockRestore());
}

/** Creates an image with one empty folder. */
async function importImage(image: string): Promise<void> {
  const archive = pack();
  archive.entry({ name: `${image.split(':')[1]}/`, type: 'directory' });
  archive.finalize();
  const [repo, tag] = image.split(':');
  const stream = Readable.from(archive);
  const progress = (await engine.docker.importImage(stream, {
    repo,
    tag,
    changes: ['LABEL dsc.proxy=1'],
  })) as NodeJS.ReadableStream;
  await new Promise((resolve, reject) => {
    engine.docker.modem.followProgress(progress, (error) => (error ? reject(error) : resolve(undefined)));
  });
}
