/** A Dockerfile says how to build and start a node, in a container, as a local process, and in the simulation. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Build, Service } from './model.ts';

const COPIES_ALL = /^\s*COPY\s+(?:--chown\S+\s+)?\.\/?\s/im;

/** The lines from one FROM to the next, without their keywords. */
export interface BuildStage {
  image: string;
  /** The word after AS. */
  name: string | undefined;
  workdir: string | undefined;
  entrypoint: string | undefined;
  env: string[];
  /** The RUN lines after `COPY . .`, or else after the last COPY. They work on the code, while earlier ones install things. */
  steps: string[];
}

/**
 * @returns at least one stage, in order
 * @throws UserError if the Dockerfile is missing
 */
export async function readBuildStages({ context, dockerfile }: Omit<Build, 'args'>): Promise<BuildStage[]> {
  const file = join(context, dockerfile);
  const text = await readFile(file, 'utf8').catch((cause) => {
    throw new UserError(`${file} is missing.`, {
      code: 'dockerfile-missing',
      why: 'It says how to build and start a node.',
      fix: 'For guided code, dsc start puts it back. From scratch, write one, or get a new program with dsc reset.',
      cause,
    });
  });
  const lines = text.replace(/^\s*#.*\r?\n/gm, '').replace(/\\\r?\n/g, '');
  const parts = lines.split(/^(?=[ \t]*FROM\s)/im);
  return parts.slice(/^\s*FROM\s/i.test(lines) || parts.length === 1 ? 0 : 1).map((part) => {
    const all = (keyword: string, from = part) =>
      [...from.matchAll(new RegExp(`^\\s*${keyword}\\s+(.*)`, 'gim'))].map(([, rest]) => rest!.trim());
    const [image = '', , name] = (all('FROM')[0] ?? '').replace(/^--\S+\s+/, '').split(/\s+/);
    const copy = COPIES_ALL.test(part) ? COPIES_ALL : /^\s*(?:COPY|ADD)\s/im;
    const [, ...afterCopy] = part.split(copy);
    const [workdir, entrypoint] = [all('WORKDIR').at(-1), all('ENTRYPOINT').at(-1)];
    return { image, name, workdir, entrypoint, env: all('ENV'), steps: all('RUN', afterCopy.at(-1) ?? '') };
  });
}

/**
 * What a node runs: its ENTRYPOINT, or the Compose file's `entrypoint`, and then its `command`. Paths in the image's
 * WORKDIR are made relative.
 * @throws UserError if there's no ENTRYPOINT in JSON form
 */
export async function readCommandLine({ entrypoint, command }: Service, build: Build): Promise<string[]> {
  const last = (await readBuildStages(build)).at(-1)!;
  const words = entrypoint ?? inJsonForm(last.entrypoint, build, 'ENTRYPOINT ["node", "main.ts"]');
  const inside = `${last.workdir ?? ''}/`.replace('//', '/');
  if (inside === '/') return [...words, ...command];
  return [...words, ...command].map((word) => (word.startsWith(inside) ? word.replace(inside, './') : word));
}

/**
 * How to build the code without Docker. Only the stage named `build` counts, because other RUN lines were never meant
 * for the learner's own machine. Variables that describe the image, such as paths, are left out.
 * @returns no steps if the code runs as it is
 * @throws UserError if a step isn't in JSON form
 */
export async function readBuildSteps(
  build: Build,
): Promise<{ steps: string[][]; env: Record<string, string> }> {
  const { steps = [], env = [] } = (await readBuildStages(build)).find(({ name }) => name === 'build') ?? {};
  const pairs = [...env.join(' ').matchAll(/(\w+)=(?:"([^"]*)"|(\S*))/g)].map(([, name, a, b]) => [
    name,
    a ?? b,
  ]);
  return {
    steps: steps.map((step) => inJsonForm(step, build, 'RUN ["go", "build", "-o", "server", "."]')),
    env: Object.fromEntries(pairs.filter(([, value]) => !/^\/|\$/.test(value!))),
  };
}

function inJsonForm(text: string | undefined, { context, dockerfile }: Build, example: string): string[] {
  try {
    const words: unknown = JSON.parse(text ?? '');
    if (Array.isArray(words) && words.length > 0) return words.map(String);
  } catch {}
  const keyword = example.split(' ')[0]!;
  throw new UserError(`${join(context, dockerfile)} needs its ${keyword} in JSON form.`, {
    code: `dockerfile-${keyword.toLowerCase()}`,
    why: 'Outside a container, dsc runs that line itself, without a shell.',
    fix: `It should look like this: ${example}`,
    exitCode: ExitCode.usage,
  });
}
