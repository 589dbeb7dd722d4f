/**
 * Builds the bundle and the book, and packs them with the other `files` in package.json.
 *   npm run tarball -- [the folder for it; by default, the clone]
 */
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { bookSource, buildBook } from '../src/book/mdbook/mdbook.ts';
import { UNBUNDLED_PACKAGES } from '../src/machine/bundle/programs.ts';
import { createTemporaryFolder, removeFolder } from '../src/machine/files/files.ts';
import { writeInventory } from '../src/machine/files/inventory.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { buildBundleIfOutdated } from './bundle/build.ts';
import { npmPack, packageContents } from './package/npm-pack.ts';

const destination = resolve(process.argv[2] ?? packagePath());

await buildBundleIfOutdated();
await buildBook({ source: bookSource(), report: console.error, complain: console.error });
const staging = createTemporaryFolder('tarball');
try {
  for (const path of await packageContents()) await cp(packagePath(path), join(staging, path));
  await writeInventory(staging);
  await writeFile(join(staging, 'package.json'), `${JSON.stringify(await shippedManifest(), null, 2)}\n`);
  const { filename } = await npmPack(staging, '--pack-destination', destination);
  console.log(join(destination, filename));
} finally {
  await removeFolder(staging);
}

/**
 * Our package.json, without what only a clone needs. The packages that are in the bundle move to `inlinedDependencies`,
 * so that npm doesn't download them again.
 */
async function shippedManifest(): Promise<object> {
  const { scripts, devDependencies, ...manifest } = JSON.parse(
    await readFile(packagePath('package.json'), 'utf8'),
  );
  const all = Object.entries(manifest.dependencies);
  const unbundled = all.filter(([name]) => UNBUNDLED_PACKAGES.includes(name));
  const inlined = all.filter((each) => !unbundled.includes(each));
  return {
    ...manifest,
    dependencies: Object.fromEntries(unbundled),
    inlinedDependencies: Object.fromEntries(inlined),
  };
}
