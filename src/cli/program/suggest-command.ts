import type { Command } from 'commander';
import { nearest } from '../../machine/nearest.ts';
import { CHAOS_USAGE } from '../../session/faults/chaos-usage.ts';

/** Commands that people know from other tools, and their names in dsc. */
const EXPECTED = new Map(
  Object.entries({
    answer: 'solution',
    begin: 'start',
    continue: 'next',
    docs: 'book',
    down: 'stop',
    init: 'start',
    menu: '',
    new: 'start',
    progress: 'list',
    ps: 'status',
    read: 'book',
    report: 'list',
    sessions: 'list',
    solve: 'solution',
    undo: 'chaos heal',
    up: 'start',
  }),
);

/**
 * Suggests a command for words that don't start with one.
 * @returns a command to type, or undefined if nothing is similar
 */
export function suggestCommand(program: Command, words: readonly string[]): string | undefined {
  const [typed = '', ...rest] = words;
  const word = typed.toLowerCase();
  const names = program.commands.flatMap((command) => [command.name(), ...command.aliases()]);
  const faults = Object.keys(CHAOS_USAGE);
  const fault = faults.includes(word) ? `chaos ${word}` : undefined;
  const known = fault ?? EXPECTED.get(word) ?? nearest(word, [...names, ...EXPECTED.keys(), ...faults]);
  if (known === undefined) return undefined;
  const meant = faults.includes(known) ? `chaos ${known}` : (EXPECTED.get(known) ?? known);
  return ['dsc', meant, ...(rest.length > 0 ? rest : [needs(program, meant)])].filter(Boolean).join(' ');
}

/** The arguments that a command requires. */
function needs(program: Command, words: string): string {
  const [name, fault] = words.split(' ');
  if (fault !== undefined && Object.hasOwn(CHAOS_USAGE, fault)) {
    return CHAOS_USAGE[fault as keyof typeof CHAOS_USAGE].args.replace(/ \[.*/, '');
  }
  const command = program.commands.find((candidate) => candidate.name() === name);
  const required = command?.registeredArguments.filter((argument) => argument.required) ?? [];
  return required.map((argument) => `<${argument.name()}>`).join(' ');
}
