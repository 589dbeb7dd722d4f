import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { decodeText, readText } from '../../machine/files/files.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { parseEnvFile, RUN_BY_HAND, valuesOf } from './env-file.ts';
import type { Variables } from './interpolation.ts';
import { type ComposeModel, isNode, type Service } from './model.ts';
import { readService } from './service.ts';
import { ComposeValues } from './values.ts';
import { ComposeFile, type ComposeValue } from './yaml.ts';

/** The files that Compose reads in place of `docker-compose.yml`, or on top of it. */
const OTHER_FILES = ['compose', 'compose.override', 'docker-compose.override'].flatMap((name) => [
  `${name}.yaml`,
  `${name}.yml`,
]);

export interface ReadComposeOptions {
  /**
   * Variables for `${...}`. They override those in the `.env` file next to the Compose file. As in Compose, services with
   * profiles are left out unless COMPOSE_PROFILES names one of them.
   */
  environment: Variables;
}

/**
 * Reads the part of the Compose format that the course uses. Anything else is an error that names the line, so a file never
 * means one thing to dsc and another to `docker compose`.
 * @throws UserError `compose-missing`, or `compose-invalid` and `env-invalid` with file and line
 */
export async function readCompose(file: string, options: ReadComposeOptions): Promise<ComposeModel> {
  return (await read(file, options)).model;
}

/**
 * Makes sure that dsc can start everything that `docker compose up` would start in the file's folder.
 * @throws UserError if `readCompose` does, if a service isn't a node, or if Compose would read another file
 */
export async function requireStartable(file: string, options: ReadComposeOptions): Promise<void> {
  const { model, compose, entries, env } = await read(file, options);
  for (const [index, [name, value]] of entries.entries()) {
    if (!isNode(model.services[index]!))
      compose.fail(value, `dsc starts only nodes, and ${name} has no NODE_ID`);
  }
  const other = OTHER_FILES.map((name) => join(dirname(file), name)).find((path) => existsSync(path));
  const place = other ? nameOf(other) : env.get('COMPOSE_FILE')?.place;
  if (!place) return;
  throw new UserError(`${place}: dsc doesn't read any Compose file except ${basename(file)}`, {
    code: 'compose-invalid',
    fix: RUN_BY_HAND,
    exitCode: ExitCode.usage,
  });
}

/** The UserError that `requireStartable` throws with this process's variables, if any. */
export async function whyNotStartable(file: string): Promise<UserError | undefined> {
  try {
    await requireStartable(file, { environment: process.env });
    return undefined;
  } catch (error) {
    if (error instanceof UserError) return error;
    throw error;
  }
}

/**
 * The line on which each service's variable is set, by the service's name.
 * @throws UserError like `readCompose`
 */
export async function linesOfVariable(file: string, variable: string): Promise<Map<string, number>> {
  const { entries } = await read(file, { environment: process.env });
  const child = (value: ComposeValue, key: string) =>
    (value.kind === 'map' && value.entries.get(key)) || value;
  return new Map(
    entries.map(([name, service]) => [name, child(child(service, 'environment'), variable).line]),
  );
}

async function read(file: string, options: ReadComposeOptions) {
  const path = resolve(file);
  const text = await readFile(path).then(decodeText, (cause) => {
    throw new UserError(`There's no Compose file at ${path}.`, { code: 'compose-missing', cause });
  });
  const environment = defined(options.environment);
  const envPath = envFileOf(path);
  const envText = await readIfThere(envPath);
  const env = parseEnvFile(nameOf(envPath), envText, environment);
  const given = { ...valuesOf(env), ...environment };
  const project = projectNameOf(path, given);
  // Like Compose, defines this variable even if the name comes from elsewhere.
  const variables: Variables = { ...given, COMPOSE_PROJECT_NAME: project };
  const places = new Map([...env].filter(([name]) => environment[name] === undefined));
  const compose = new ComposeFile(nameOf(path), text, variables, places);
  const values = new ComposeValues(compose, variables);
  const profiles = (variables.COMPOSE_PROFILES ?? '').split(',').map((name) => name.trim());
  const { services, volumes, entries } = readTop(compose, values, dirname(path), profiles);
  const model = { project, file: path, hash: hashOf(text, envText), services, volumes };
  return { model, compose, entries, env };
}

/** Whether the Compose file and its `.env` are unchanged since the model was read. */
export async function isCurrent({ file, hash }: ComposeModel): Promise<boolean> {
  return hashOf(await readIfThere(file), await readIfThere(envFileOf(file))) === hash;
}

function hashOf(text: string, envText: string): string {
  return createHash('sha256').update(`${text}\0${envText}`).digest('hex');
}

function envFileOf(file: string): string {
  return join(dirname(file), '.env');
}

function readTop(compose: ComposeFile, values: ComposeValues, directory: string, profiles: string[]) {
  const top = values.map(compose.root);
  refuseMisplacedNodes(top, values);
  for (const [key, value] of top) {
    if (!['services', 'volumes', 'version'].includes(key) && !key.startsWith('x-')) {
      compose.fail(value, `dsc doesn't support \`${key}\` at the top level`);
    }
  }
  const given = top.get('services');
  if (!given || values.map(given).size === 0) compose.fail(given ?? compose.root, 'there are no `services`');
  const declared = top.get('volumes');
  const volumes = declared ? readVolumeNames(declared, values) : [];
  const entries = [...values.map(given)].filter(([, service]) => {
    const listed = values.map(service).get('profiles');
    const own = listed ? values.list(listed) : [];
    return own.length === 0 || profiles.includes('*') || own.some((name) => profiles.includes(name));
  });
  const services = entries.map(([name, value]) => readService(name, value, values, directory));
  for (const [index, service] of services.entries()) {
    checkNames(service, entries[index]![1], volumes, compose);
    checkDependencies([service.name], new Map(entries), values);
  }
  return { services, volumes, entries };
}

/** Finds a node that's at the top level, in another service, or among the volumes. No key of Compose's ends in a digit. */
function refuseMisplacedNodes(top: Map<string, ComposeValue>, values: ComposeValues): void {
  const below = (key: string) => (top.has(key) ? [...values.map(top.get(key)!)] : []);
  const inServices = below('services').flatMap(([, service]) => [...values.map(service)]);
  const inVolumes = below('volumes').filter(([, volume]) => values.map(volume).has('environment'));
  for (const [key, value] of [...top, ...inServices, ...inVolumes]) {
    if (/^(?!x-).*\d$/.test(key)) values.file.failMisplaced(key, value);
  }
}

function readVolumeNames(declared: ComposeValue, values: ComposeValues): string[] {
  return [...values.map(declared)].map(([name, value]) => {
    const [option] = values.map(value);
    if (option) values.file.fail(option[1], `dsc doesn't support \`${option[0]}\` for a volume`);
    return name;
  });
}

function checkNames(service: Service, value: ComposeValue, volumes: string[], file: ComposeFile): void {
  if (!/^[a-z0-9][a-z0-9_-]*$/.test(service.name)) {
    file.fail(value, `"${service.name}" isn't a valid service name: use lowercase letters, digits, -, and _`);
  }
  const undeclared = service.volumes.find(({ volume }) => !volumes.includes(volume));
  if (undeclared)
    file.fail(value, `${service.name} uses the volume ${undeclared.volume}, which isn't declared`);
}

/** @param chain services of which each depends on the next */
function checkDependencies(
  chain: string[],
  services: Map<string, ComposeValue>,
  values: ComposeValues,
): void {
  const value = values.map(services.get(chain.at(-1)!)!).get('depends_on');
  if (!value) return;
  for (const name of value.kind === 'map' ? value.entries.keys() : values.list(value)) {
    if (!services.has(name))
      values.file.fail(value, `${chain.at(-1)} depends on ${name}, which isn't a service that starts`);
    if (chain.includes(name))
      values.file.fail(value, `${name} depends on itself: ${[...chain, name].join(' -> ')}`);
    checkDependencies([...chain, name], services, values);
  }
}

async function readIfThere(file: string): Promise<string> {
  return (await readText(file)) ?? '';
}

/** COMPOSE_PROJECT_NAME, or the folder's name without characters that Compose doesn't allow. */
function projectNameOf(file: string, variables: Variables): string {
  const given = variables.COMPOSE_PROJECT_NAME;
  const name = given || normalize(basename(dirname(file)));
  if (name === normalize(name) && name !== '') return name;
  throw new UserError(`"${name}" can't be the name of a Compose project.`, {
    code: 'compose-project-name',
    why: 'It must start with a lowercase letter or a digit. After that, it can have lowercase letters, digits, -, and _.',
    fix: given ? 'Change COMPOSE_PROJECT_NAME.' : 'Set COMPOSE_PROJECT_NAME.',
    exitCode: ExitCode.usage,
  });
}

function normalize(name: string): string {
  return name
    .toLowerCase()
    .replaceAll(/[^-_a-z0-9]/g, '')
    .replace(/^[-_]+/, '');
}

function defined(environment: Variables): Record<string, string> {
  return Object.fromEntries(
    Object.entries(environment).filter((entry): entry is [string, string] => entry[1] !== undefined),
  );
}

/** The path relative to the current folder, if that's shorter. */
function nameOf(path: string): string {
  const near = relative(process.cwd(), path);
  return near.startsWith('..') ? path : near;
}
