import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../src/machine/package-root.ts';
import { madeOnce } from './made-once.ts';

const { engines } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));

/** The oldest version that dsc accepts: `26.0.0`. */
export const OLDEST_NODE = `${engines.node.replace('>=', '')}.0.0`;

/**
 * Installs a version of Node, once for all test files of a run.
 * @param version exact, or `latest`
 * @returns the folder with the program, for PATH
 */
export function installNode(version: string): Promise<string> {
  return install(`node-${process.platform}-${process.arch}`, version);
}

/** Like `installNode`, for npm. @param version can be only a major version */
export function installNpm(version: string): Promise<string> {
  return install('npm', version);
}

async function install(name: string, version: string): Promise<string> {
  const folder = await madeOnce(
    `${name}-${version}`,
    (to) => execa`npm install --prefix ${to} --ignore-scripts ${name}@${version}`,
  );
  return join(folder, 'node_modules/.bin');
}
