import { type Command, Help, type HelpConfiguration } from 'commander';
import { STEP_NOTES, STEPS } from '../../scenario/usage.ts';
import { CHAOS_USAGE } from '../../session/faults/chaos-usage.ts';
import { asTyped } from '../output/as-typed.ts';

/** The commands that the overview shows first, as it shows them. */
const ESSENTIALS = { start: 'start [session]', verify: 'verify', book: 'book', stop: 'stop' };

/** What follows the options of `dsc verify`. */
export const EXIT_CODES = `
Exit codes:
  0  success
  1  checks failed
  2  usage error
  3  the machine's fault: Docker, ports, disk
  4  a bug in dsc
  5  inconclusive: run it again
130  interrupted`;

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
  formatItem(term, termWidth, description, helper) {
    const width = helper.helpWidth ?? helpWidth();
    if (width - termWidth - 4 >= LEAST_ROOM) {
      return Help.prototype.formatItem.call(helper, term, termWidth, description, helper);
    }
    const lines = helper.boxWrap(description, width - 6).split('\n');
    return [term, ...lines.map((line) => `    ${line}`)].map((line) => `  ${line}`).join('\n');
  },
};

/** `dsc --help`. It fits on one screen of 80 by 24. */
export function overview(this: Command): string {
  const dsc = asTyped('dsc help').replace('help', '');
  const summaries = new Map(this.commands.map((command) => [command.name(), command.summary()]));
  const essentials = Object.entries(ESSENTIALS).map(
    ([name, words]) => [dsc + words, summaries.get(name) ?? ''] as const,
  );
  const others = helpItems(
    this,
    [...summaries].filter(([name]) => !(name in ESSENTIALS)),
  ).split('\n');
  const half = Math.ceil(others.length / 2);
  const columns = others.slice(0, half).map((left, row) => left.padEnd(39) + (others[half + row] ?? ''));
  const say = (text: string) => new Help().boxWrap(text, helpWidth());
  return [
    say('Understand distributed systems by breaking them.'),
    '\nAll you need:',
    helpItems(this, [[dsc, 'start or continue the course; it leads you through'], ...essentials]),
    '\nMore commands:',
    ...(helpWidth() >= 80 ? columns : others),
    '',
    say(`${dsc}<command> --help shows a command's options. Also: --verbose, --version.`),
    '',
  ].join('\n');
}

/** What follows the options of `dsc call`. */
export function itemHelp({ command }: { command: Command }): string {
  return `\nItems:\n${helpItems(command, REQUEST_ITEMS)}`;
}

/** What follows the options of `dsc chaos`. */
export function faultHelp({ command }: { command: Command }): string {
  const faults = Object.entries(CHAOS_USAGE);
  const items = faults.map(([name, { args, does }]) => [`${name} ${args}`, does] as const);
  const roles = 'If the nodes elect a leader, you can name "leader" or "follower" instead of a node.';
  return `\nFaults:\n${helpItems(command, items)}\n\n${new Help().boxWrap(roles, helpWidth())}`;
}

/** What follows the options of `dsc scenario`. */
export function stepHelp({ command }: { command: Command }): string {
  return `\nSteps, one in each line:\n${helpItems(command, STEPS)}\n\n${new Help().boxWrap(STEP_NOTES, helpWidth())}`;
}

/** A list of terms with their descriptions, laid out as Commander's own are. */
function helpItems(command: Command, items: readonly (readonly [string, string])[]): string {
  const helper = command.createHelp();
  helper.prepareContext({ helpWidth: helpWidth() });
  const termWidth = Math.max(...items.map(([term]) => term.length));
  return items.map(([term, text]) => helper.formatItem(term, termWidth, text, helper)).join('\n');
}
