import {
  type Answer,
  type CallResults,
  type FakeCall,
  isSpecial,
  ownCalls,
  type Scenario,
} from './scenario.ts';
import { type Spelling, spellCall, spellValue } from './spell.ts';

/** How many events to show. */
const MAX_EVENTS = 12;

/**
 * Tells what led to an outcome, one event a line: the calls of the learner's function, and what it called in turn. Empty
 * if there was a single call, which is already in the sentence that says what's wrong.
 */
export function callLogOf(scenario: Scenario, { fakes }: CallResults, spelling: Spelling): string[] {
  const own = new Set(ownCalls(scenario));
  const others = new Set(scenario.calls.filter((call) => !own.has(call)).map(({ name }) => name));
  const answers = answersIn(scenario);
  const answersOf = ({ serial }: FakeCall) => answers.get(serial) ?? [];
  const inTurn = Map.groupBy(fakes, ({ begun }) => begun);
  // There can be many thousands, so only those that are shown are spelled.
  const events = scenario.calls.flatMap((call, index) => [
    ...(own.has(call) ? [() => when(call.at) + spellCall(call, spelling)] : []),
    ...(inTurn.get(index + 1) ?? [])
      .filter(({ name }) => !others.has(name))
      .map((fake) => () => when(fake.at) + spellFake(fake, answersOf(fake), spelling)),
  ]);
  const more = events.length - MAX_EVENTS;
  const [first, last] = more > 0 ? [events.slice(0, 2), events.slice(2 - MAX_EVENTS)] : [events, []];
  const [before, after] = [first, last].map((part) => part.map((spell) => spell()));
  if (new Set([...before!, ...after!]).size === 1 && !scenario.calls[0]!.at) return [];
  return more > 0 ? [...before!, `... ${more} more ...`, ...after!] : before!;
}

function when(at = 0): string {
  return at < 1 ? '' : `after ${Math.round(at)} ms: `;
}

function spellFake({ name, args, answer }: FakeCall, answers: readonly Answer[], spelling: Spelling): string {
  const call = `it calls ${spellCall({ of: '/', name, args }, spelling)}`;
  const { throws, returns, after } = answers[answer ?? -1] ?? {};
  const ms = after === 'timeout' ? args.at(-1) : after;
  const later = ms === undefined ? '' : ` after ${Math.round(ms)} ms`;
  if (throws) {
    const what =
      throws.$ === 'new' ? { of: '/', name: throws.class.split('#')[1]!, args: throws.args } : undefined;
    const error = what ? spellCall(what, { language: 'typescript' }) : spellValue(throws, spelling);
    return `${call}, which ${spelling.language === 'python' ? 'raises' : 'throws'} ${error}${later}`;
  }
  return returns === undefined ? call : `${call}, which returns ${spellValue(returns, spelling)}${later}`;
}

/** The answers of each fake, by its serial number. The list is empty if it only notes that it was called. */
function answersIn(value: unknown, found = new Map<number, Answer[]>()): Map<number, Answer[]> {
  if (typeof value !== 'object' || value === null) return found;
  if (isSpecial(value) && value.$ === 'fake') found.set(value.serial, value.answers);
  for (const item of value instanceof Map ? value.values() : Object.values(value)) answersIn(item, found);
  return found;
}
