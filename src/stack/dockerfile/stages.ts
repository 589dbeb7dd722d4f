/** A Dockerfile's stages, with its variables and working directories filled in. */
import { readFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { UserError } from '../../machine/user-error.ts';
import type { Build } from '../compose/model.ts';
import {
  expandWord,
  type Instruction,
  parseInstructions,
  splitAssignment,
  splitWords,
  type Variables,
} from './syntax.ts';

/** The instructions from one FROM to the next. If it starts from an earlier stage, that one's come first. */
export interface Stage {
  /** As it's written, with its variables. Empty if the Dockerfile has no FROM. */
  image: string;
  /** The word after AS, in lowercase. */
  name: string | undefined;
  /** An absolute path. */
  workdir: string;
  env: Variables;
  instructions: PlacedInstruction[];
}

/** An instruction, and the settings that apply to it. */
export interface PlacedInstruction extends Instruction {
  workdir: string;
  /** From both ARG and ENV. */
  variables: Variables;
  /** The index of the stage in which it's written. */
  stage: number;
}

/** What official images have in their PATH. */
const IMAGE_PATH = '/usr/local/bin:/usr/bin:/bin';

/** Only the engine knows the values of these. */
const PLATFORM_ARGS = ['TARGET', 'BUILD'].flatMap((side) =>
  ['PLATFORM', 'OS', 'ARCH', 'VARIANT'].map((part) => side + part),
);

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
export async function readStages(build: Build): Promise<Stage[]> {
  return parseStages(await readDockerfile(build), build.args).stages;
}

/** The stage that becomes the image. @throws UserError if the Dockerfile is missing */
export async function readFinalStage(build: Build): Promise<Stage> {
  return (await readStages(build)).at(-1) ?? emptyStage();
}

/** @param word a stage's name or number @returns its index, or -1 if the word must be an image */
export function findStage(stages: readonly Stage[], word: string): number {
  return stages.findIndex(({ name }, index) => name === word.toLowerCase() || String(index) === word);
}

/** The options of each `--mount` flag, such as `{ type: 'cache', target: '/cache' }`. */
export function mountsOf({ flags }: Instruction): Record<string, string | undefined>[] {
  const mounts = flags.filter(([name]) => name === 'mount');
  return mounts.map(([, options]) => Object.fromEntries(options.split(',').map(splitAssignment)));
}

/**
 * The images that a build needs: those that it starts from, copies from, or mounts, and the one in `# syntax=`.
 * @param args the values of its ARG lines
 * @returns each image's name, by the word that stands for it in the Dockerfile: `$BASE` -> `node:24`
 */
export function neededImages(dockerfile: string, args: Build['args']): Map<string, string> {
  const { stages, globals } = parseStages(dockerfile, args);
  const instructions = stages.flatMap((stage) => stage.instructions);
  const words = [
    ...(dockerfile.match(/(?<=^#\s*syntax\s*=\s*)\S+/) ?? []),
    ...stages.map(({ image }) => image),
    ...instructions
      .flatMap((each) => [...mountsOf(each), Object.fromEntries(each.flags)])
      .map(({ from }) => from),
  ];
  const isImage = (name: string) => !/^(scratch)?$|\$/.test(name) && findStage(stages, name) < 0;
  const named = words.map((word = '') => [word, expandWord(word, globals)] as const);
  return new Map(named.filter(([, name]) => isImage(name)));
}

/** The same Dockerfile with other images. @param images new names, by the words from `neededImages` */
export function replaceImages(dockerfile: string, images: ReadonlyMap<string, string>): string {
  const imageWord = /(?<=^\s*FROM\s+(?:--\S+\s+)*|[-,=]from=|^#\s*syntax\s*=\s*)[^\s,]+/gim;
  return dockerfile.replace(imageWord, (word) => images.get(word) ?? word);
}

/** @returns `globals` are the ARGs before the first FROM */
function parseStages(dockerfile: string, args: Build['args']): { stages: Stage[]; globals: Variables } {
  const stages: Stage[] = [];
  const globals = Object.fromEntries(PLATFORM_ARGS.map((name) => [name, `$${name}`]));
  let stage = emptyStage();
  let declared = globals;
  for (const instruction of parseInstructions(dockerfile)) {
    const { keyword, text } = instruction;
    const variables = { ...declared, ...stage.env };
    if (keyword === 'FROM') {
      const [image = '', , name] = splitWords(text);
      const parent = stages[findStage(stages, expandWord(image, globals))] ?? emptyStage();
      stage = { ...parent, image, name: name?.toLowerCase(), instructions: [...parent.instructions] };
      declared = { ...parent.instructions.at(-1)?.variables };
      stages.push(stage);
    } else if (keyword === 'ARG') {
      for (const [name, value] of splitWords(text).map(splitAssignment))
        declared[name] = args[name] ?? (expandWord(value, variables) || globals[name] || '');
    } else if (keyword === 'ENV') {
      stage.env = { ...stage.env, ...parseEnv(text, variables) };
    } else if (keyword === 'WORKDIR') {
      stage.workdir = posix.resolve(stage.workdir, expandWord(text, variables));
    } else {
      const index = Math.max(0, stages.length - 1);
      stage.instructions.push({ ...instruction, workdir: stage.workdir, variables, stage: index });
    }
  }
  return { stages: stages.length > 0 ? stages : [stage], globals };
}

function emptyStage(): Stage {
  return { image: '', name: undefined, workdir: '/', env: { PATH: IMAGE_PATH }, instructions: [] };
}

/** Reads both `A=1 B=2`, and the older `A the rest of the line`. */
function parseEnv(text: string, variables: Variables): Variables {
  const words = splitWords(text);
  const [first = ''] = words;
  if (!first.includes('=')) return { [first]: expandWord(text.slice(first.length).trim(), variables) };
  const pairs = words.map(splitAssignment);
  return Object.fromEntries(pairs.map(([name, value]) => [name, expandWord(value, variables)]));
}
