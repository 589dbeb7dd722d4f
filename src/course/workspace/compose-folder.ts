import { createHash } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'yaml';
import { atomicWrite, removeLeftovers } from '../../machine/files/atomic-write.ts';
import { decodeText, readText } from '../../machine/files/files.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { type AnyLanguage, formatLanguages, languageOf } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { readProgress } from './progress.ts';
import { trackOf } from './track.ts';
import { projectName } from './workspace.ts';
import type { GivenFile } from './write-files.ts';

/**
 * The path of a session's Compose file.
 * @param root a workspace, where the learner can change the file, or this package
 */
export function composeFile(root: string, lesson: Lesson): string {
  return join(root, 'compose', lesson.stack, 'docker-compose.yml');
}

/**
 * The variables with which the checks read the course's Compose files. Any other of the shell's, such as a MODE, would
 * change the verdict. With the profile `five`, Raft's checks use five nodes (lessons/consensus/nodes.ts).
 */
export function checkVariables(): Record<string, string> {
  if (!process.env.COMPOSE_PROFILES?.split(',').includes('five')) return {};
  return { COMPOSE_PROFILES: 'five', MORE_PEERS: ',node4=http://node4:9000,node5=http://node5:9000' };
}

/** A session's Compose file, to be written into a workspace. */
export async function composeFiles(source: string, lesson: Lesson): Promise<GivenFile[]> {
  const content = await readFile(composeFile(source, lesson), 'utf8');
  return [{ path: `compose/${lesson.stack}/docker-compose.yml`, content, role: { kind: 'provided' } }];
}

/** A line that the learner changed but dsc ignores. */
export interface IgnoredLine {
  /** The file and line in the workspace: `compose/00-messages/.env:3`. */
  place: string;
  text: string;
  why: string;
}

/** `compose/00-messages/.env:3: "PORT=1" is ignored: ...` */
export function describeIgnored({ place, text, why }: IgnoredLine): string {
  return `${place}: "${text}" is ignored: ${why}.`;
}

/**
 * Writes the project's name and the folder of each service's code to `.env`, next to the Compose file, where
 * Compose finds it. Keeps the learner's own lines.
 * @param images the variables that name the base images. Only those that dsc made are written, because Compose finds the others.
 * @returns the learner's changes to dsc's lines, which have no effect
 */
export async function writeComposeEnvironment(
  workspace: string,
  lesson: Lesson,
  languages: readonly AnyLanguage[],
  images: Readonly<Record<string, string>> = {},
): Promise<IgnoredLine[]> {
  const services = await serviceNames(composeFile(workspace, lesson));
  const track = trackOf(await readProgress(workspace));
  const codeOf = (index: number) => track.codeFolder(lesson, languageOf(languages, index));
  const folders = services.map(
    (service, index) => [codeVariable(service), `../../${codeOf(index)}`] as const,
  );
  const compose = decodeText(await readFile(composeFile(workspace, lesson)));
  const variables: Record<string, string> = {
    COMPOSE_PROJECT_NAME: projectName(workspace, lesson.system),
    // A service that the learner has added can share another one's variable.
    ...Object.fromEntries(folders.filter(([variable]) => compose.includes(variable))),
  };
  const folder = join(workspace, 'compose', lesson.stack);
  const file = join(folder, '.env');
  await mkdir(folder, { recursive: true });
  await removeLeftovers(file);
  const present = ((await readText(file)) ?? '').split('\n');
  const isNote = (line: string) => line.startsWith(NOTE);
  const setsOneOf = (names: object) => (line: string) => Object.hasOwn(names, nameOf(line));
  const ours = linesFor(variables);
  const made = Object.fromEntries(Object.entries(images).filter(([, image]) => image.startsWith('dsc-')));
  const isOutdated = (line: string) => setsOneOf(images)(line) && line.includes('=dsc-');
  const all = [noteOn(ours), ...ours, ...linesFor(made)];
  const theirs = present.filter(
    (line) =>
      line.trim() !== '' && !isNote(line) && !isOutdated(line) && !setsOneOf({ ...variables, ...made })(line),
  );
  await atomicWrite(file, `${[...all, ...theirs].join('\n')}\n`);

  const before = present.filter(setsOneOf(variables));
  const edited = present.find(isNote) === noteOn(before) ? [] : before;
  const chosen = present.filter((line) => setsOneOf(made)(line) && !isOutdated(line));
  return [...edited, ...chosen]
    .filter((line) => !all.includes(line))
    .map((text) => ({
      place: `compose/${lesson.stack}/.env:${present.indexOf(text) + 1}`,
      text,
      why: reasonFor(nameOf(text)),
    }));
}

/**
 * Whether `.env` exists and names this workspace's Compose project. In a copy of a workspace, it names the
 * original's.
 */
export async function hasOwnEnvironment(workspace: string, lesson: Lesson): Promise<boolean> {
  const file = join(workspace, 'compose', lesson.stack, '.env');
  const lines = ((await readText(file)) ?? '').split('\n');
  return lines.includes(`COMPOSE_PROJECT_NAME=${projectName(workspace, lesson.system)}`);
}

/** The services whose code comes from the workspace, in the Compose file's order. None if the file isn't valid YAML. */
export async function serviceNames(file: string): Promise<string[]> {
  const text = decodeText(await readFile(file));
  try {
    // Compose has tags of its own, such as `!reset`, which would print warnings.
    const services: Record<string, { build?: unknown }> = parse(text, {
      merge: true,
      logLevel: 'error',
    }).services;
    return Object.keys(services).filter((name) => services[name]?.build !== undefined);
  } catch {
    // The runtime reports what's wrong with it.
    return [];
  }
}

/** Undefined if the file is missing or invalid, which the runtime reports. */
export async function countNodes(file: string): Promise<number | undefined> {
  return (await serviceNames(file).catch(ifMissing([]))).length || undefined;
}

/** @throws UserError `too-many-languages` if `--lang` lists more languages than the Compose file has nodes */
export async function requireNodeForEach(languages: readonly AnyLanguage[], file: string): Promise<void> {
  const nodes = await countNodes(file);
  if (!nodes || languages.length <= nodes) return;
  throw new UserError(`--lang lists ${languages.length} languages, but this session has ${nodes} nodes.`, {
    code: 'too-many-languages',
    why: "It chooses each node's language. The Compose file says which nodes there are.",
    fix: `--lang ${formatLanguages(languages.slice(0, nodes))}`,
    exitCode: ExitCode.usage,
  });
}

/** The Compose variable for the folder of a service's code: `node1` -> `NODE1_CODE`. */
export function codeVariable(service: string): string {
  return `${service.toUpperCase().replaceAll('-', '_')}_CODE`;
}

/** The Compose variable for a service's port on this machine: `node1` -> `NODE1_PORT`. */
export function portVariable(service: string): string {
  return codeVariable(service).replace(/CODE$/, 'PORT');
}

const NOTE = '# dsc start writes the lines below';

/** The comment above dsc's lines. Its checksum shows whether the learner changed them. */
function noteOn(lines: readonly string[]): string {
  const checksum = createHash('sha256').update(lines.join('\n')).digest('hex').slice(0, 8);
  return `${NOTE} (${checksum}); lines of your own are kept.`;
}

function linesFor(variables: Readonly<Record<string, string>>): string[] {
  return Object.entries(variables).map(([name, value]) => `${name}=${value}`);
}

function nameOf(line: string): string {
  return line.split('=')[0]!.trim();
}

function reasonFor(variable: string): string {
  if (variable.endsWith('_CODE'))
    return "dsc start runs each node's code in the language that --lang chooses";
  if (variable.endsWith('_IMAGE')) return 'dsc start chooses an image that this machine can get';
  return 'dsc start names the project, so that two course folders never share one';
}
