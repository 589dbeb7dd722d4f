import { readdirSync, readFileSync } from 'node:fs';
import type { Metafile } from 'esbuild';
import { packagePath } from '../../machine/package-root.ts';

/** The notices of the packages in a bundle. @param metafile of a build whose working folder is dsc's package */
export function licensesOf({ inputs }: Metafile): string {
  const folders = Object.keys(inputs).flatMap(
    (path) => /^[^:]*node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? [],
  );
  const notices = [...new Set(folders)].sort().map((folder) => {
    const read = (file: string) => readFileSync(packagePath(folder, file), 'utf8');
    const { name, version, license } = JSON.parse(read('package.json'));
    const files = readdirSync(packagePath(folder)).filter((file) => /^(licen[cs]e|notice)\b/i.test(file));
    return [`# ${name} ${version} (${license})`, ...files.map(read)].join('\n\n');
  });
  return notices.join('\n\n');
}
