import { readFile } from 'node:fs/promises';
import { ExitCode, UserError } from '../machine/user-error.ts';
import { variablesIn } from '../stack/compose/interpolation.ts';

/** Variables of a Compose file that dsc itself sets. */
const CHOSEN_BY_DSC = /_(CODE|IMAGE)$|^COMPOSE_PROJECT_NAME$/;

/**
 * Reads what was typed after `--set`, which does in every shell what `MODE=ap` in front of a command does in some.
 * @param typed each like `MODE=ap`
 * @returns values for the variables of the Compose file, by name
 * @throws UserError `bad-setting` if a value is missing, or the file has no such variable
 */
export async function parseSettings(
  typed: readonly string[],
  composeFile: string,
): Promise<Record<string, string>> {
  if (typed.length === 0) return {};
  const used = new Set(variablesIn(await readFile(composeFile, 'utf8')));
  const known = [...used].filter((name) => !CHOSEN_BY_DSC.test(name)).sort();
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
