import { type Completed, type Contradiction, clientName, type KeyValueOperation } from './history.ts';
import { ABSENT, type KeyState, type KeyValueInput, same } from './key-value.ts';
import { stateFound, stateLeft } from './key-value-causes.ts';
import { words } from './key-value-words.ts';

/** What a response says about its key. */
interface Fact {
  operation: KeyValueOperation;
  who: string;
  called: number;
  returned: number;
  /** The state before the operation, if it's known. */
  saw: KeyState | undefined;
  /** The state after the operation; undefined if that depends on the state before it. */
  wrote: KeyState | undefined;
}

/**
 * Explains in one sentence why responses contradict each other, for the kinds of contradictions that learners
 * are likely to see.
 * @returns undefined for any other kind
 */
export function explainContradiction({ operations, last, all }: Contradiction): string | undefined {
  const end = factOf(last);
  const others = operations.filter((operation) => operation !== last).map(factOf);
  return (
    describeDoubled(end, all) ??
    describeInvented(end, others, all) ??
    describeLostAppend(end, others) ??
    describeMisplacedAppend(end, others, all) ??
    describeTwoWinners(end, others) ??
    describeStale(end, others)
  );
}

function factOf(operation: Completed): Fact {
  return {
    operation,
    who: clientName(operation.client),
    called: operation.called,
    returned: operation.response.at,
    saw: stateFound(operation),
    wrote: stateLeft(operation),
  };
}

/** A value that no client had written by then, or ever. */
function describeInvented(end: Fact, others: Fact[], all: readonly KeyValueOperation[]): string | undefined {
  const { saw, who } = end;
  if (others.length > 0 || saw === undefined || saw === ABSENT) return undefined;
  if (all.some(({ input }) => input.kind === 'append')) {
    return `${who} ${found(end)}, but nothing written by then could have left that value.`;
  }
  const writers = all.filter(
    ({ input, response }) =>
      (input.kind === 'put' || input.kind === 'cas') &&
      same({ value: input.value }, saw) &&
      (response === undefined || response.output.kind === 'done'),
  );
  const first = writers.toSorted((a, b) => a.called - b.called)[0];
  if (!first) return `${who} ${found(end)}, but no client ever wrote ${state(saw)}.`;
  if (first.called <= end.returned) return undefined;
  return `${who} ${found(end)} before any client had started to write it; ${clientName(first.client)} was the first to.`;
}

/** An append that took effect more times than it was requested. */
function describeDoubled(end: Fact, all: readonly KeyValueOperation[]): string | undefined {
  const seen = textOf(end.saw);
  if (seen === undefined) return undefined;
  const written = all.flatMap(({ input }) => writtenText(input) ?? []);
  for (const { client, input } of all) {
    if (input.kind !== 'append' || input.text === '') continue;
    const { text } = input;
    const times = seen.split(text).length - 1;
    const appends = written.filter((other) => other === text).length;
    if (times <= appends || mayArise(text, new Set(written))) continue;
    const often =
      appends === 1 ? `${clientName(client)} appended it only once` : `it was appended ${appends} times`;
    return `${end.who} found ${words(text)} ${times} times in ${input.key}, but ${often}.`;
  }
  return undefined;
}

function writtenText(input: KeyValueInput): string | undefined {
  if (input.kind === 'append') return input.text;
  return 'value' in input ? textOf(input) : undefined;
}

/**
 * Whether a value can contain the text although no client wrote it: inside another text, or across two texts.
 */
function mayArise(text: string, written: ReadonlySet<string>): boolean {
  const others = [...written].filter((other) => other !== text);
  return others.some(
    (other) =>
      other.length < text.length - 1 ||
      (other + text).indexOf(text) < other.length ||
      (text + other).lastIndexOf(text) > 0 ||
      others.some((next) => (other + next).includes(text)),
  );
}

/** An acknowledged append that's missing from a later read. */
function describeLostAppend(end: Fact, others: Fact[]): string | undefined {
  const seen = textOf(end.saw ?? ABSENT) ?? (end.saw === ABSENT ? '' : undefined);
  const [append, ...more] = others;
  if (seen === undefined || end.saw === undefined || !append || more.length > 0) return undefined;
  const { input } = append.operation;
  if (input.kind !== 'append' || append.returned >= end.called || seen.includes(input.text)) return undefined;
  return `${end.who} ${found(end)} after ${append.who}'s append of ${words(input.text)} had been acknowledged, so it was lost.`;
}

/** Two appends in the wrong order: the first one had been acknowledged before the second began. */
function describeMisplacedAppend(
  end: Fact,
  others: Fact[],
  all: readonly KeyValueOperation[],
): string | undefined {
  const seen = textOf(end.saw);
  const [first, ...more] = others;
  if (seen === undefined || first?.operation.input.kind !== 'append' || more.length > 0) return undefined;
  const { text } = first.operation.input;
  const place = seen.indexOf(text);
  if (place < 0) return undefined;
  for (const { client, input, called } of all) {
    if (input.kind !== 'append' || called <= first.returned || !seen.slice(0, place).includes(input.text))
      continue;
    return `${end.who} ${found(end)}, where ${words(input.text)} comes before ${words(text)}; but ${first.who}'s append of ${words(text)} had been acknowledged before ${clientName(client)} began to append ${words(input.text)}.`;
  }
  return undefined;
}

/** Two compare-and-sets that both succeeded, although the first one changed what the second expected. */
function describeTwoWinners(end: Fact, others: Fact[]): string | undefined {
  const { saw } = end;
  if (saw === undefined || end.wrote === undefined) return undefined;
  const rival = others.find((other) => other.saw && other.wrote && same(other.saw, saw));
  const rest = others.filter((other) => other !== rival);
  if (!rival || !rest.every(({ wrote }) => wrote && same(wrote, saw))) return undefined;
  const both = rival.who === end.who ? `${end.who} twice` : `${rival.who} and ${end.who} both`;
  const key = end.operation.input.key;
  const was = saw === ABSENT ? 'did not exist' : `was ${state(saw)}`;
  const change = saw === ABSENT ? 'deleted it' : `wrote ${state(saw)} again`;
  return `${both} changed ${key} on the condition that it ${was}; after the first change, that was no longer true, and no client ${change}.`;
}

/** A value that had already been replaced, as an acknowledged write or an earlier response shows. */
function describeStale(end: Fact, others: Fact[]): string | undefined {
  const { saw } = end;
  if (saw === undefined) return undefined;
  const stateAfter = (fact: Fact) => fact.wrote ?? fact.saw;
  /** The operations that show that the old value was there before the newer one. */
  const earlier = others.filter((other) => {
    const after = stateAfter(other);
    return after !== undefined && same(after, saw);
  });
  const [newer, ...more] = others.filter((other) => !earlier.includes(other));
  if (!newer || more.length > 0 || stateAfter(newer) === undefined) return undefined;
  if (newer.returned >= end.called || earlier.some(({ returned }) => returned >= newer.called))
    return undefined;

  const first = `${newer.who} ${did(newer)}, and then${end.who === newer.who ? '' : ` ${end.who}`}`;
  if (saw === ABSENT) return `${first} ${found(end)}, although no client deleted it.`;
  if (earlier.length === 0)
    return `${first} ${found(end)}, although no client wrote ${state(saw)} after that.`;
  const node = end.operation.request?.node;
  return `${first} read the older ${state(saw)}${node ? ` from ${node}` : ''}.`;
}

function did(fact: Fact): string {
  const { key } = fact.operation.input;
  if (fact.wrote === undefined) return found(fact);
  return fact.wrote === ABSENT ? `deleted ${key}` : `wrote ${state(fact.wrote)} to ${key}`;
}

function found({ saw = ABSENT, operation: { input, request } }: Fact): string {
  const where = request ? ` at ${request.node}` : '';
  if (saw === ABSENT) return `found no ${input.key}${where}`;
  return `read ${state(saw)} from ${input.key}${where}`;
}

function state(of: KeyState): string {
  return of === ABSENT ? 'nothing' : words(of.value);
}

function textOf(of: KeyState | { value: unknown } | undefined): string | undefined {
  return of === undefined || of === ABSENT || typeof of.value !== 'string' ? undefined : of.value;
}
