/** A Dockerfile says how to build and start a node, in a container, as a local process, and in the simulation. */
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Build, Service } from './model.ts';

const COPIES_ALL = /^\s*COPY\s+(?:--(?!from)\S+\s+)*\.\/?\s/im;

/** A line that opens a here-document (`RUN <<EOF`), and the document, whose lines aren't instructions. */
const HERE_DOCUMENT = /(<<-?["']?(\w+).*)[\s\S]*?^\s*\2\s*?$/gm;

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
  copies: string[];
}

/** @throws UserError if it's missing */
export function readDockerfile({ context, dockerfile }: Omit<Build, 'args'>): Promise<string> {
  const file = join(context, dockerfile);
  return readFile(file, 'utf8').catch((cause) => {
    throw new UserError(`${file} is missing.`, {
      code: 'dockerfile-missing',
      why: 'It says how to build and start a node.',
      fix: 'For guided code, dsc start puts it back. From scratch, write one, or get a new program with dsc reset.',
      cause,
    });
  });
}

/**
 * @returns at least one stage, in order
 * @throws UserError if the Dockerfile is missing
 */
export async function readBuildStages(build: Omit<Build, 'args'>): Promise<BuildStage[]> {
  return parseStages(instructionsOf(await readDockerfile(build)));
}

/**
 * The images that a build needs: those that it starts from, copies from, or mounts, and the one in `# syntax=`.
 * @param args the values of its ARG lines
 * @returns each image's name, by the word that stands for it in the Dockerfile: `$BASE` -> `node:24`
 */
export function neededImages(dockerfile: string, args: Build['args']): Map<string, string> {
  const lines = instructionsOf(dockerfile);
  const stages = parseStages(lines);
  const values = { ...args };
  const expand = (text: string) =>
    text.replace(
      /\$(\w+)|\$\{(\w+)(?::-([^}]*))?\}/g,
      (all, plain, braced, fallback) => values[plain ?? braced] || fallback || all,
    );
  for (const [, name = '', value = ''] of lines.matchAll(/^\s*ARG\s+(\w+)=["']?([^\s"']*)/gim)) {
    values[name] ??= expand(value);
  }
  const flags = lines.match(/^\s*(COPY|RUN)(\s+--\S+)+/gim) ?? [];
  const sources = flags.join(' ').match(/(?<=\bfrom=)[^\s,]+/g) ?? [];
  const syntax = dockerfile.match(/(?<=^#\s*syntax\s*=\s*)\S+/) ?? [];
  const words = [...syntax, ...stages.map(({ image }) => image), ...sources];
  const isStage = (word: string) =>
    /^\d*$/.test(word) || stages.some(({ name }) => name?.toLowerCase() === word.toLowerCase());
  // Only the engine knows the variables that are left, such as $TARGETARCH.
  const isImage = (name: string) => name !== 'scratch' && !name.includes('$') && !isStage(name);
  return new Map(words.filter((word) => isImage(expand(word))).map((word) => [word, expand(word)]));
}

/** The same Dockerfile with other images. @param images new names, by the words from `neededImages` */
export function replaceImages(dockerfile: string, images: ReadonlyMap<string, string>): string {
  const imageWord = /(?<=^\s*FROM\s+(?:--\S+\s+)*|[-,=]from=|^#\s*syntax\s*=\s*)[^\s,]+/gim;
  return dockerfile.replace(imageWord, (word) => images.get(word) ?? word);
}

/** A Dockerfile with one instruction per line, and nothing else. */
function instructionsOf(dockerfile: string): string {
  return dockerfile
    .replace(/^\s*#.*\r?\n/gm, '')
    .replace(/\\\r?\n/g, '')
    .replace(HERE_DOCUMENT, '$1');
}

function parseStages(lines: string): BuildStage[] {
  const parts = lines.split(/^(?=[ \t]*FROM\s)/im);
  return parts.slice(/^\s*FROM\s/i.test(lines) || parts.length === 1 ? 0 : 1).map((part) => {
    const all = (keyword: string, from = part) =>
      [...from.matchAll(new RegExp(`^\\s*${keyword}\\s+(.*)`, 'gim'))].map(([, rest]) => rest!.trim());
    const [image = '', , name] = (all('FROM')[0] ?? '').replace(/^--\S+\s+/, '').split(/\s+/);
    const copy = COPIES_ALL.test(part) ? COPIES_ALL : /^\s*(?:COPY|ADD)\s/im;
    const [, ...afterCopy] = part.split(copy);
    const workdir = all('WORKDIR').at(-1);
    const entrypoint = all('ENTRYPOINT').at(-1);
    const steps = all('RUN', afterCopy.at(-1) ?? '').map((step) => step.replace(/^(--\S+\s+)+/, ''));
    return { image, name, workdir, entrypoint, env: all('ENV'), steps, copies: all('COPY') };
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
 * The stage that builds the code: the one named `build`, or else the last with steps before the final one. The final
 * stage's RUN lines were never meant for the learner's own machine.
 * @returns undefined if the code runs as it is
 */
export function buildStageOf(stages: readonly BuildStage[]): BuildStage | undefined {
  const working = stages.filter(({ steps }) => steps.length > 0);
  return working.find(({ name }) => name === 'build') ?? working.findLast((each) => each !== stages.at(-1));
}

/**
 * How to build the code without Docker. Variables that describe the image, such as paths, are left out.
 * @returns no steps if the code runs as it is; `copies` are the final stage's `COPY --from` lines, relative to WORKDIR
 * @throws UserError if a step isn't in JSON form, or if it's unclear whether it builds the code
 */
export async function readBuildSteps(build: Build) {
  const stages = await readBuildStages(build);
  const stage = buildStageOf(stages);
  const last = stages.at(-1)!;
  if (!stage && last.steps.length > 0 && !/^\W*(node|python)/.test(last.entrypoint ?? '')) {
    throw new UserError(`dsc can't tell whether this line builds your program: RUN ${last.steps[0]}`, {
      code: 'dockerfile-stage',
      why: "Without Docker, it runs only a build stage's lines on your machine.",
      fix: 'If it does, add "AS build" to the FROM line. If not, move it above the COPY lines.',
      exitCode: ExitCode.usage,
    });
  }
  const { steps = [], env = [], workdir = '/' } = stage ?? {};
  const inside = (path: string, folder = '/') => posix.relative(folder, posix.resolve('/', folder, path));
  const copies = last.copies.flatMap((line) => {
    const paths = line.split(/[\s,"[\]]+/).filter((word) => /^[^-]/.test(word));
    const target = paths.pop() ?? '';
    const to = inside(target, last.workdir) + (target.endsWith('/') ? '/' : '');
    if (!line.includes('--from=') || to.startsWith('..')) return [];
    const sources = paths.map((path) => inside(posix.join('/', path), workdir));
    return sources.filter((from) => from !== '' && !from.startsWith('..')).map((from) => ({ from, to }));
  });
  const pairs = [...env.join(' ').matchAll(/(\w+)=(?:"([^"]*)"|(\S*))/g)].map(([, name, a, b]) => [
    name,
    a ?? b,
  ]);
  return {
    steps: steps.map((step) => inJsonForm(step, build, 'RUN ["go", "build", "-o", "server", "."]')),
    env: Object.fromEntries(pairs.filter(([, value]) => !/^\/|\$/.test(value!))) as Record<string, string>,
    copies,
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
