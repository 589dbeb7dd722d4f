/**
 * The little that dsc reads in a Dockerfile: which images to pull, and where the code ends up. Whatever it doesn't
 * understand is left to the engine. See https://docs.docker.com/reference/dockerfile.
 */
import { posix, resolve } from 'node:path';
import { readText } from '../../machine/files/files.ts';
import { UserError } from '../../machine/user-error.ts';
import type { Build } from '../compose/model.ts';

/** The instructions from one FROM to the next. */
export interface Stage {
  /** As it's written, with its variables. */
  image: string;
  /** The word after AS, in lowercase. */
  name: string | undefined;
  /** An absolute path. */
  workdir: string;
}

type Variables = Record<string, string | undefined>;

/** From `<<EOF` to the line with only `EOF`. The text in between can look like instructions. */
const HERE_DOCUMENT = /<<-?["']?([\w.-]+)[\s\S]*?\n\t*\1$/gm;

/** `$NAME`, or the same in braces, where `:-` and a plain default can follow the name. */
const VARIABLE = /\$(\w+)|\$\{(\w+)(?::-([^${}]*))?\}/g;

/** @throws UserError if it's missing */
export async function readDockerfile({ context, dockerfile }: Omit<Build, 'args'>): Promise<string> {
  const file = resolve(context, dockerfile);
  const text = await readText(file);
  if (text !== undefined) return text;
  throw new UserError(`${file} is missing.`, {
    code: 'dockerfile-missing',
    why: "Docker needs it to build your nodes' image.",
    fix: 'For guided code, dsc start puts it back. From scratch, write one, or use --runtime process.',
  });
}

/** @throws UserError if the Dockerfile is missing */
export async function readStages(build: Build): Promise<Stage[]> {
  return parse(await readDockerfile(build), build.args).stages;
}

/**
 * The images that a build needs: those that it starts from, copies from, or mounts, and the one in `# syntax=`.
 * @param args the values of its ARG lines
 * @returns each image's name, by the word that stands for it in the Dockerfile: `$BASE` -> `node:24`
 */
export function neededImages(dockerfile: string, args: Build['args']): Map<string, string> {
  const { stages, sources, globals } = parse(dockerfile, args);
  const syntax = dockerfile.match(/(?<=^#\s*syntax\s*=\s*)\S+/) ?? [];
  const images = new Map<string, string>();
  for (const word of [...syntax, ...stages.map(({ image }) => image), ...sources]) {
    const name = expand(word, globals);
    const isStage = /^\d+$/.test(name) || stages.some((stage) => stage.name === name.toLowerCase());
    if (/^[\w./:@-]+$/.test(name) && name !== 'scratch' && !isStage) images.set(word, name);
  }
  return images;
}

/** The same Dockerfile with other images. @param images new names, by the words from `neededImages` */
export function replaceImages(dockerfile: string, images: ReadonlyMap<string, string>): string {
  const imageWord = /(?<=^\s*FROM\s+(?:--\S+\s+)*|[-,=]from=|^#\s*syntax\s*=\s*)[^\s,]+/gim;
  return dockerfile.replace(imageWord, (word) => images.get(word) ?? word);
}

/** @returns `sources` are the values of `from=` in flags, and `globals` the ARGs before the first FROM */
function parse(dockerfile: string, args: Build['args']) {
  const stages: Stage[] = [];
  const sources: string[] = [];
  const globals: Variables = {};
  const variables: Variables = {};
  for (const line of instructionsOf(dockerfile)) {
    const [, first = '', flags = '', rest = ''] = /^(\w+)\s+((?:--\S+\s+)*)(.*)/.exec(line.trim()) ?? [];
    const keyword = first.toUpperCase();
    const stage = stages.at(-1);
    sources.push(...(flags.match(/(?<=[-,=]from=)[^\s,]+/g) ?? []));
    if (keyword === 'FROM') {
      const [image = '', , name] = rest.split(/\s+/);
      const parent = stages.find((earlier) => earlier.name === image.toLowerCase());
      stages.push({ image, name: name?.toLowerCase(), workdir: parent?.workdir ?? '/' });
    } else if (keyword === 'WORKDIR' && stage) {
      stage.workdir = posix.resolve(stage.workdir, expand(rest, variables));
    } else if (keyword === 'ARG' || keyword === 'ENV') {
      for (const [, name = '', value] of rest.matchAll(/(\w+)(?:=(\S*))?/g)) {
        variables[name] = args[name] ?? (value === undefined ? globals[name] : expand(value, variables));
        if (!stage) globals[name] = variables[name];
      }
    }
  }
  return { stages, sources, globals };
}

/** Each instruction on one line, without comments and here-documents. */
function instructionsOf(dockerfile: string): string[] {
  const continuation = /^#\s*escape\s*=\s*`/im.test(dockerfile) ? /`\s*\n/g : /\\\s*\n/g;
  const withoutComments = dockerfile.replace(/^[ \t]*#.*/gm, '');
  return withoutComments.replace(HERE_DOCUMENT, '').replace(continuation, '').split('\n');
}

/** Removes a word's quotes, and replaces its variables. Those that only the engine knows stay as they are. */
function expand(word: string, variables: Variables): string {
  return word.replace(/["']/g, '').replace(VARIABLE, (reference, bare, braced, fallback = '') => {
    const value = variables[bare ?? braced];
    return value === undefined ? reference : value || fallback;
  });
}
