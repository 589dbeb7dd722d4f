import { expect, onTestFinished, test, vi } from 'vitest';
import { ensureBaseImages, OFFICIAL_IMAGES, packageImage } from '../../../src/stack/docker/base-images.ts';
import { buildImage } from '../../../src/stack/docker/images.ts';
import { fetchImage } from '../../../src/stack/docker/package-images.ts';
import { removeImages } from '../../../src/stack/docker/remove.ts';
import { requireEngine, uniqueProject } from './docker-stack.ts';

test('once an official image is prepared, builds find the packages without a network', async () => {
  const engine = await requireEngine();
  const { node } = OFFICIAL_IMAGES;
  const [standIn, built] = [uniqueProject(), uniqueProject()];
  const buildOnBase = async (tag: string, code: string) => {
    const { NODE_IMAGE = OFFICIAL_IMAGES.node } = await ensureBaseImages(engine, ['node'], () => {});
    const text = `FROM ${NODE_IMAGE}\nRUN ${JSON.stringify(['node', '-e', code])}`;
    const options = { what: tag, dockerfile: 'Dockerfile', buildargs: {}, labels: {}, tags: [tag] };
    await buildImage(engine, [{ path: 'Dockerfile', text }], options);
  };
  // Like the official image, which might be out of reach, this one has no packages.
  await buildOnBase(standIn, "fs.rmSync('/node_modules', { recursive: true, force: true })");
  Object.assign(OFFICIAL_IMAGES, { node: standIn });
  vi.stubEnv('DSC_OFFLINE', '1');
  onTestFinished(async () => {
    await removeImages(engine, [built, await packageImage('node'), standIn]);
    Object.assign(OFFICIAL_IMAGES, { node });
    vi.unstubAllEnvs();
  });

  const offline = "require('ws'); assert.deepEqual(Object.keys(os.networkInterfaces()), ['lo'])";
  await expect(buildOnBase(built, offline)).rejects.toMatchObject({ code: 'build-failed' });
  await fetchImage(engine, 'node', () => {});
  await buildOnBase(built, offline);
});
