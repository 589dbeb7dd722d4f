/**
 * npm runs this before and after it packs the tarball.
 *   node scripts/pack.ts before|after
 * In between, package.json lists the bundle's packages under `inlinedDependencies`, so that installing the tarball
 * doesn't download them again. If packing was interrupted, `npm run postpack` moves them back.
 */
import { readFile } from 'node:fs/promises';
import { bookSource, buildBook } from '../src/book/mdbook/mdbook.ts';
import { UNBUNDLED_PACKAGES } from '../src/machine/bundle/programs.ts';
import { atomicWrite } from '../src/machine/files/atomic-write.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { buildBundleIfOutdated } from './bundle/build.ts';

const MANIFEST = packagePath('package.json');

if (process.argv[2] === 'before') {
  await buildBundleIfOutdated();
  await buildBook({ source: bookSource(), report: console.error, complain: console.error });
  await arrangeDependencies((name) => !UNBUNDLED_PACKAGES.includes(name));
} else {
  await arrangeDependencies(() => false);
}

async function arrangeDependencies(isInlined: (name: string) => boolean): Promise<void> {
  const manifest = JSON.parse(await readFile(MANIFEST, 'utf8'));
  const all = Object.entries({ ...manifest.dependencies, ...manifest.inlinedDependencies });
  all.sort(([one], [other]) => one.localeCompare(other, 'en'));
  const inlined = all.filter(([name]) => isInlined(name));
  manifest.dependencies = Object.fromEntries(all.filter(([name]) => !isInlined(name)));
  manifest.inlinedDependencies = inlined.length > 0 ? Object.fromEntries(inlined) : undefined;
  await atomicWrite(MANIFEST, `${JSON.stringify(manifest, null, 2)}\n`);
}
