import { readFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import type { Lesson } from '../course/lessons/lesson.ts';
import { checkVariables, composeFile, type IgnoredLine } from '../course/workspace/compose-folder.ts';
import { decodeText, readText } from '../machine/files/files.ts';
import { packagePath } from '../machine/package-root.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import type { Environments } from '../stack/bare-stack.ts';
import { variablesIn } from '../stack/compose/interpolation.ts';
import { readCompose } from '../stack/compose/read-compose.ts';
import { servicesByLine } from '../stack/compose/yaml.ts';
import { findLinks } from '../stack/links.ts';
import type { RuntimeName } from '../stack/runtime.ts';
import type { Stack } from '../stack/stack.ts';

/** A line in a learner's Compose file or `.env` that isn't in the course's. */
interface LearnersLine {
  /** Its place in the workspace: `compose/00-messages/.env:3`. */
  place: string;
  text: string;
  /** Whether it sets a variable of `.env`. */
  isVariable?: boolean;
  /** Its key or variable, and the keys that use that variable. */
  sets: string[];
  /** Undefined outside of `services`, where a line can affect all of them. */
  service?: string | undefined;
}

/** The keys that dsc accepts but never uses, and why. */
const NEVER_USED = {
  version: "it's obsolete, and Compose ignores it, too",
  restart: 'dsc leaves a dead node down until you restart it',
  healthcheck: 'dsc itself asks each node for /health',
  depends_on: 'dsc starts all nodes at once',
  dns: "the nodes reach each other through dsc's proxy",
};

/** The keys and variables that each runtime ignores, and why. */
const WITHOUT_EFFECT: Record<RuntimeName, Record<string, string>> = {
  docker: NEVER_USED,
  process: {
    ...Object.fromEntries(
      ['cap_drop', 'entrypoint', 'init', 'pids_limit', 'read_only', 'security_opt', 'tmpfs', 'user'].map(
        (key) => [key, 'it works only in containers (--runtime docker)'],
      ),
    ),
    ...NEVER_USED,
    HOST: 'local processes listen on 127.0.0.1',
    PORT: 'local processes share one address, so each listens on the port that `ports` publishes',
    DATA_DIR: 'local processes keep their data in .dsc/disks',
  },
  simulated: {},
};

/** The learner's lines that `dsc start` can't honor. */
export async function ignoredByStart(
  workspace: string,
  lesson: Lesson,
  runtime: RuntimeName,
): Promise<IgnoredLine[]> {
  const used = new Set(variablesIn(decodeText(await readFile(composeFile(workspace, lesson)))));
  return (await learnersLines(workspace, lesson)).flatMap(
    ({ place, text, isVariable, sets: [name = ''] }) => {
      const isUnused = isVariable && !used.has(name) && !name.startsWith('COMPOSE_');
      const why = isUnused ? "docker-compose.yml doesn't use this variable" : WITHOUT_EFFECT[runtime][name];
      return why ? [{ place, text, why }] : [];
    },
  );
}

/**
 * The checks rely on the course's settings, even if the learner or their shell has different ones. Variables that the
 * course doesn't set stay as they are.
 * @returns the variables that the checks need to be different, and the learner's lines that they ignore
 * @throws UserError `compose-incomplete` if a node or link that the checks need is missing
 */
export async function courseSettings(
  stack: Stack,
  workspace: string,
  lesson: Lesson,
): Promise<{ settings: Environments; ignored: IgnoredLine[] }> {
  const environment = { ...checkVariables(), COMPOSE_PROJECT_NAME: stack.project };
  const course = await readCompose(composeFile(packagePath(), lesson), { environment });
  const missing =
    course.services.find(({ name }) => !stack.services.includes(name))?.name ??
    findLinks(course)
      .filter(({ from, to }) => !stack.placement.links.some((link) => link.from === from && link.to === to))
      .map(({ from, to }) => `the address of ${to} for ${from}`)[0];
  if (missing) throw incomplete(relative(workspace, stack.model.file), missing);
  const settings: Record<string, Record<string, string>> = {};
  for (const { name, environment: ours } of course.services) {
    const theirs = stack.model.services.find((service) => service.name === name)!.environment;
    const differing = Object.entries(ours).filter(([variable, value]) => theirs[variable] !== value);
    settings[name] = Object.fromEntries(differing);
  }
  const ignored = (await learnersLines(workspace, lesson)).flatMap(({ place, text, sets, service }) => {
    const affected = service ? [settings[service] ?? {}] : Object.values(settings);
    const variable = sets.find((name) => affected.some((changed) => Object.hasOwn(changed, name)));
    if (!variable) return [];
    const [value, ...others] = new Set(affected.flatMap((changed) => changed[variable] ?? []));
    const needed = others.length === 0 ? `${variable}=${value}` : `each node's original ${variable}`;
    return [{ place, text, why: `the checks need ${needed}` }];
  });
  return { settings, ignored };
}

/** The lines that aren't in the course's Compose file, and everything in `.env`. */
async function learnersLines(workspace: string, lesson: Lesson): Promise<LearnersLine[]> {
  const file = composeFile(workspace, lesson);
  const course = await linesOf(composeFile(packagePath(), lesson));
  const env = join(dirname(file), '.env');
  const compose = (await linesOf(file)).filter(({ text }) => !course.some((line) => line.text === text));
  const variables = (await linesOf(env)).map((line) => {
    const using = course.filter(({ text }) => variablesIn(text).includes(line.sets[0]!));
    return { ...line, isVariable: true, sets: [...line.sets, ...using.flatMap(({ sets }) => sets)] };
  });
  return [...compose, ...variables].map((line) => ({ ...line, place: relative(workspace, line.place) }));
}

async function linesOf(file: string): Promise<LearnersLine[]> {
  const text = (await readText(file)) ?? '';
  const services = servicesByLine(text);
  return text.split('\n').flatMap((line, index) => {
    const [, name] = /^\s*(?:-\s+)?["']?([A-Za-z_][\w.-]*)["']?\s*[:=]/.exec(line) ?? [];
    const service = services.get(index + 1);
    return name ? [{ place: `${file}:${index + 1}`, text: line.trim(), sets: [name], service }] : [];
  });
}

function incomplete(file: string, missing: string): UserError {
  return new UserError(`${file} is missing ${missing}, which the checks need.`, {
    code: 'compose-incomplete',
    fix: 'Put it back, or delete the file: dsc start will then write a new one.',
    exitCode: ExitCode.usage,
  });
}
