/** Builds the published site into dist/site. */
import { buildSite } from '../src/book/site/build-site.ts';
import { packagePath } from '../src/machine/package-root.ts';

const folder = packagePath('dist', 'site');
await buildSite(folder, console.log);
console.log(`The site is in ${folder}`);
