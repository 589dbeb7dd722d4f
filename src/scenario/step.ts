/** The language of scenarios, and of the book's figures. `dsc chaos` runs one of its steps. */
import { nearest } from '../machine/nearest.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import { parseDuration } from '../stack/faults/duration.ts';
import { FAULTS, type Fault, isFaultKind, parseFault } from '../stack/faults/fault.ts';
import { FaultArguments } from '../stack/faults/fault-arguments.ts';
import { buildRequest, type Request } from './request-items.ts';

/** Something that's done to a cluster. */
export type Action =
  | { kind: 'fault'; fault: Fault }
  | { kind: 'heal' }
  | { kind: 'resume'; name: string }
  | { kind: 'restart'; names: string[]; wipe: boolean }
  | { kind: 'power-cut' }
  | { kind: 'timeout'; node: string }
  | { kind: 'lose-reply'; from: string; to: string; path: string }
  | { kind: 'call'; node: string; request: Request }
  | { kind: 'say'; person: string; text: string };

export type Wait =
  | { kind: 'wait'; until: 'time'; ms: number }
  | { kind: 'wait'; until: 'leader' }
  | { kind: 'wait'; until: 'message'; from: string; to: string; text: string };

export type Step = Action | Wait;

/** The names that steps can use. */
export interface Participants {
  nodes: readonly string[];
  /** Those who use a chat. */
  people: readonly string[];
}

/** The name of whatever sends a scenario's requests. */
export const CLIENT = 'client';

/** What follows each word that isn't a fault. */
export const STEP_ARGUMENTS = {
  call: '<node> <method> <path> [items...]',
  say: '<person> <text>',
  heal: '',
  resume: '<node>',
  restart: '<node...> [--wipe]',
  'lose-reply': '<from> <to> [path]',
  timeout: '<node>',
  'power-cut': '',
  wait: '<time> | for leader | for message <from> <to> [text]',
};

/** A word as a shell reads it, or a JSON body, which takes the rest of the line. */
const WORD = /\{.*|(?:"[^"]*"|'[^']*'|\S)+/g;

/** @throws UserError that says what's wrong with the line, and suggests what was meant */
export function parseStep(line: string, participants: Participants): Step {
  return parseWords((line.match(WORD) ?? []).map(withoutQuotes), participants, line);
}

/**
 * The same for words that a shell has already separated.
 * @param line as it was typed, because a chat message keeps its quotes
 */
export function parseWords(
  [verb = '', ...words]: readonly string[],
  participants: Participants,
  line = '',
): Step {
  const everyone = [...participants.nodes, ...participants.people];
  if (isFaultKind(verb)) return { kind: 'fault', fault: parseFault(verb, words, everyone) };
  /** Reads all of these words as names. */
  const named = (names: readonly string[], read: (typed: FaultArguments) => Step, some = words) => {
    const usage = `${verb} ${STEP_ARGUMENTS[verb as keyof typeof STEP_ARGUMENTS]}`.trim();
    const typed = new FaultArguments(usage, some, names);
    const step = read(typed);
    typed.end();
    return step;
  };
  switch (verb) {
    case 'heal':
    case 'power-cut':
      return named([], () => ({ kind: verb }));
    case 'resume':
      return named(everyone, (typed) => ({ kind: verb, name: typed.node() }));
    case 'timeout':
      return named(participants.nodes, (typed) => ({ kind: verb, node: typed.node() }));
    case 'restart': {
      const names = words
        .filter((word) => word !== '--wipe')
        .flatMap((word) => (word === 'all' ? participants.nodes : word.split(',')));
      const wipe = words.includes('--wipe');
      return named(
        everyone,
        (typed) => ({ kind: verb, names: [typed.node(), ...typed.groups().flat()], wipe }),
        names,
      );
    }
    case 'lose-reply': {
      const [from, to = '', path = '/'] = words;
      if (participants.people.includes(to))
        throw badStep(`A WebSocket can't lose just one reply. Try "cut ${from} ${to}".`);
      if (from === CLIENT || !path.startsWith('/') || words.length > 3)
        throw badStep('Name the node that replies, and then its caller.');
      const read = (typed: FaultArguments): Step => ({
        kind: verb,
        from: typed.node(),
        to: typed.node(),
        path,
      });
      return named([...participants.nodes, CLIENT], read, words.slice(0, 2));
    }
    case 'call':
      return named(
        participants.nodes,
        (typed) => ({ kind: verb, node: typed.node(), request: requestOf(words.slice(1)) }),
        words.slice(0, 1),
      );
    case 'say': {
      const [person = '', ...text] = line.trim().split(/\s+/).slice(1);
      if (participants.people.includes(person) && text.length > 0)
        return { kind: verb, person, text: text.join(' ').replace(/^"(.*)"$/, '$1') };
      throw badStep(
        participants.people.length > 0
          ? `Name ${participants.people.join(' or ')}, and then a text.`
          : 'Only a chat has people.',
      );
    }
    case 'wait':
      return parseWait(words, participants);
    default: {
      const meant = likelyStep(verb, words, participants);
      throw badStep(`There's no step called "${verb}".${meant ? ` Did you mean "${meant}"?` : ''}`);
    }
  }
}

/** What people call a step in other tools. */
const SYNONYMS = new Map([
  ['sleep', 'wait'],
  ['crash', 'kill'],
  ['stop', 'kill'],
  ['start', 'restart'],
  ['freeze', 'pause'],
  ['curl', 'call'],
  ['send', 'call'],
]);

function likelyStep(verb: string, words: readonly string[], { nodes }: Participants): string | undefined {
  if (/^(GET|PUT|POST|DELETE)$/i.test(verb)) return ['call', nodes[0], verb, ...words].join(' ');
  return SYNONYMS.get(verb) ?? nearest(verb, Object.keys({ ...FAULTS, ...STEP_ARGUMENTS }));
}

function parseWait(typed: readonly string[], { nodes }: Participants): Wait {
  // "wait for a new leader" reads better than "wait leader".
  const [what = '', ...rest] = typed.slice(typed.findIndex((word) => !['for', 'a', 'new'].includes(word)));
  if (/^\d/.test(what)) return { kind: 'wait', until: 'time', ms: parseDuration([what, ...rest].join(' ')) };
  if (what === 'leader' && rest.length === 0) return { kind: 'wait', until: what };
  if (what !== 'message') throw badStep("dsc can't wait for that.");
  const names = new FaultArguments('wait', rest, nodes);
  return { kind: 'wait', until: what, from: names.node(), to: names.node(), text: rest.slice(2).join(' ') };
}

function requestOf([method, path, ...words]: readonly string[]): Request {
  if (!method || !path) throw badStep('A call needs a node, a method, and a path.');
  const data = words.find((word) => word.startsWith('{'));
  const items = words.filter((word) => ![data, '-d', '--data'].includes(word));
  return buildRequest({ method, path, items, data });
}

function withoutQuotes(word: string): string {
  return word.startsWith('{') ? word : word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2');
}

export function badStep(message: string): UserError {
  return new UserError(message, { code: 'bad-step', exitCode: ExitCode.usage });
}

/** Splits `2000 isolate node1` into its moment, in ms from the beginning, and its step. Most lines have no moment. */
export function splitMoment(line: string): { at: number | undefined; text: string } {
  const [, at, text = ''] = /^(?:(\d+)\s+)?(.*)$/s.exec(line) ?? [];
  return { at: at === undefined ? undefined : Number(at), text };
}
