import { readdirSync, readFileSync } from 'node:fs';
import type { Metafile } from 'esbuild';
import { packagePath } from '../../src/machine/package-root.ts';

/** The code for pages is built separately, so its packages aren't among the inputs. */
const IN_PAGES = ['node_modules/@noble/hashes', 'node_modules/events', 'node_modules/preact'];

/** The notices of the packages in a bundle. @param metafile of a build whose working folder is dsc's package */
export function licensesOf({ inputs }: Pick<Metafile, 'inputs'>): string {
  const folders = Object.keys(inputs).flatMap(
    (path) => /^[^:]*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? [],
  );
  const notices = [...new Set([...folders, ...IN_PAGES])].sort().map((folder) => {
    const read = (file: string) => readFileSync(packagePath(folder, file), 'utf8');
    const { name, version, license, author } = JSON.parse(read('package.json'));
    const files = readdirSync(packagePath(folder)).filter((file) => /^(licen[cs]e|notice)\b/i.test(file));
    // A few packages only name their license and their author.
    const texts =
      files.length > 0 ? files.map(read) : [`${license} license. Copyright ${author?.name ?? author}`];
    return [`# ${name} ${version}`, ...texts].join('\n\n');
  });
  return notices.join('\n\n');
}
