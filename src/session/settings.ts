import { readFile } from 'node:fs/promises';
import type { Lesson } from '../course/lessons/lesson.ts';
import { composeFile } from '../course/workspace/compose-folder.ts';
import { decodeText } from '../machine/files/files.ts';
import { packagePath } from '../machine/package-root.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import type { Environments } from '../stack/bare-stack.ts';
import { variablesIn } from '../stack/compose/interpolation.ts';
import { readCompose } from '../stack/compose/read-compose.ts';
import type { Stack } from '../stack/stack.ts';

/** Variables of a Compose file that dsc itself sets. */
const CHOSEN_BY_DSC = /_(CODE|IMAGE)$|^COMPOSE_PROJECT_NAME$/;

/**
 * Reads what was typed after `--set`, which does in every shell what `MODE=ap` in front of a command does in some.
 * @param typed each like `MODE=ap`
 * @param file the Compose file
 * @returns values for the variables of the Compose file, by name
 * @throws UserError `bad-setting` if a value is missing, or the file has no such variable
 */
export async function parseSettings(typed: readonly string[], file: string): Promise<Record<string, string>> {
  if (typed.length === 0) return {};
  const known = await settingNames(file);
  const settings = typed.map((setting) => {
    const [, name = '', value] = /^([^=]*)=(.*)$/s.exec(setting) ?? [];
    if (value !== undefined && [...known, 'COMPOSE_PROFILES'].includes(name)) return [name, value];
    throw new UserError(
      value === undefined ? `"${setting}" has no value.` : `There's no setting called ${name}.`,
      {
        code: 'bad-setting',
        why: `The settings of these nodes are ${known.join(', ')}.`,
        fix: 'Write each one like this: --set NAME=value',
        exitCode: ExitCode.usage,
      },
    );
  });
  return Object.fromEntries(settings);
}

/** The settings of a Compose file that come from the shell, as in `MODE=ap dsc start`. */
export async function shellSettings(file: string): Promise<Record<string, string>> {
  const names = (await settingNames(file)).filter((name) => name in process.env);
  return Object.fromEntries(names.map((name) => [name, process.env[name]!]));
}

/** For each node that has any, the settings that aren't the course's defaults, wherever they come from. */
export async function changedSettings(
  stack: Stack,
  lesson: Lesson,
): Promise<Record<string, Record<string, string>>> {
  const file = composeFile(packagePath(), lesson);
  const names = await settingNames(file);
  const { services } = await readCompose(file, { environment: {} });
  // A node that the learner has added has no defaults of its own.
  const usual: Record<string, string> = Object.assign({}, ...services.map(({ environment }) => environment));
  const changed: Record<string, Record<string, string>> = {};
  for (const node of stack.services) {
    const defaults = services.find(({ name }) => name === node)?.environment ?? usual;
    const settings = Object.entries(stack.environmentOf(node)).filter(
      ([name, value]) => names.includes(name) && value !== defaults[name],
    );
    if (settings.length > 0) changed[node] = Object.fromEntries(settings);
  }
  return changed;
}

/** A line for each group of nodes with the same settings. @param count how many nodes the cluster has */
export function settingsTexts(settings: Environments, count: number): string[] {
  const wordsOf = (node: string) =>
    Object.entries(settings[node]!).map(([name, value]) => `${name}=${value}`);
  const groups = Map.groupBy(Object.keys(settings), (node) => wordsOf(node).join(' '));
  return [...groups].map(
    ([words, nodes]) => `Settings of ${nodes.length === count ? 'all nodes' : nodes.join(', ')}: ${words}`,
  );
}

async function settingNames(file: string): Promise<string[]> {
  const used = new Set(variablesIn(decodeText(await readFile(file))));
  return [...used].filter((name) => !CHOSEN_BY_DSC.test(name)).sort();
}
