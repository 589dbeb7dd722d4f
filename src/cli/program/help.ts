import { type Command, type CommandUnknownOpts, Help, type HelpConfiguration } from 'commander';
import { CHAOS_USAGE } from '../faults/chaos-usage.ts';

export const AFTER_COMMANDS = `
Exit codes:
  0  success
  1  checks failed
  2  usage error
  3  the machine's fault: Docker, ports, disk
  4  a bug in dsc
  5  inconclusive: run it again
130  interrupted

Type "dsc" for a menu, or start with:
  dsc start session-1`;

const REQUEST_ITEMS = [
  ['to=node2', 'a field of the JSON body, with a string'],
  ['count:=3', 'a field with a number, true, null, or other JSON'],
  ['data.n:=1', 'a field inside another'],
  ['nodes.0=node1', 'an element of a list'],
  ['limit==5', 'a parameter of the query'],
  ['X-Client-Id:ann', 'a header'],
] as const;

/** If there's less room next to the terms, descriptions go below them. */
const LEAST_ROOM = 30;

/** Columns for `--help`. Without a terminal, lines don't wrap. */
export function helpWidth(): number {
  return process.stdout.columns || Infinity;
}

/** Commander's help, but on narrow terminals, descriptions go below their terms. */
export const WRAPPED_HELP: HelpConfiguration = {
  minWidthToWrap: LEAST_ROOM,
  subcommandTerm: termOf,
  formatItem(term, termWidth, description, helper) {
    const width = helper.helpWidth ?? helpWidth();
    if (width - termWidth - 4 >= LEAST_ROOM) {
      return Help.prototype.formatItem.call(helper, term, termWidth, description, helper);
    }
    const lines = helper.boxWrap(description, width - 6).split('\n');
    return [term, ...lines.map((line) => `    ${line}`)].map((line) => `  ${line}`).join('\n');
  },
};

/** A command with its arguments. Its own help shows options and aliases. */
function termOf(command: CommandUnknownOpts): string {
  return `${command.name()} ${command.usage().replace('[options]', '')}`.replace(/ +/g, ' ').trim();
}

/** What follows the options of `dsc call`. */
export function itemHelp({ command }: { command: Command }): string {
  return `\nItems:\n${helpItems(command, REQUEST_ITEMS)}`;
}

/** What follows the options of `dsc chaos`. */
export function faultHelp({ command }: { command: Command }): string {
  const faults = Object.entries(CHAOS_USAGE);
  const items = faults.map(([name, { args, does }]) => [`${name} ${args}`, does] as const);
  return `\nFaults:\n${helpItems(command, items)}`;
}

/** A list of terms with their descriptions, laid out as Commander's own are. */
function helpItems(command: Command, items: readonly (readonly [string, string])[]): string {
  const helper = command.createHelp();
  helper.prepareContext({ helpWidth: helpWidth() });
  const termWidth = Math.max(...items.map(([term]) => term.length));
  return items.map(([term, text]) => helper.formatItem(term, termWidth, text, helper)).join('\n');
}
