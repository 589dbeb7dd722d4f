import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import dockerignore from '@balena/dockerignore';
import type { Build } from '../compose/model.ts';

/** The package's types describe an ES module, but it exports this function directly. */
const createMatcher = dockerignore as unknown as typeof dockerignore.default;

export interface Dockerignore {
  /** @param path relative to the code's folder */
  ignores(path: string): boolean;
  /** A pattern with "!" can bring back a file in an ignored folder. */
  hasExceptions: boolean;
}

/** If there's no such file, nothing is ignored. */
export async function readDockerignore({ context, dockerfile }: Build): Promise<Dockerignore> {
  const file = [`${dockerfile}.dockerignore`, '.dockerignore']
    .map((name) => join(context, name))
    .find(existsSync);
  const patterns = file ? await readFile(file, 'utf8') : '';
  const matcher = createMatcher({ ignorecase: false }).add(patterns);
  return { ignores: (path) => matcher.ignores(path), hasExceptions: /^\s*!/m.test(patterns) };
}
