/** The sentences of a verdict, which the terminal and the panel each lay out in their own way. */

import { drawHistory } from '../linearizability/draw.ts';
import type { CheckStatus, Inconclusive, NodeError, Outcome, StoryEvent } from '../outcome.ts';
import { causeOf, statusOf } from '../outcome.ts';
import { type CheckResult, factsOf, notJudgedIn, type VerifyResult } from '../result.ts';
import type { Timeline } from './timeline.ts';

/** How wide a history is drawn in plain text. It fits 80 columns, even if it's indented. */
const HISTORY_COLUMNS = 72;

export const TITLES = {
  history: 'These operations contradict each other',
  story: 'What happened',
  settings: 'The check started the nodes with',
  output: 'The nodes printed',
  impact: 'In a cluster,',
};

/** How every list shows a promise. Counts come in this order. */
export const STATUSES: Readonly<Record<CheckStatus, { mark: string; words: string }>> = {
  pass: { mark: '✔', words: 'kept' },
  fail: { mark: '✖', words: 'broken' },
  inconclusive: { mark: '?', words: 'inconclusive' },
  environment: { mark: '!', words: 'stopped by the machine' },
  unwritten: { mark: '·', words: 'waiting for your code' },
  'not-reached': { mark: '·', words: 'not checked yet' },
  'not-judged': { mark: '·', words: 'not judged' },
};

/** What the search for a function's impact is doing, before and after a promise has broken. */
export function searchWords(hasBroken: boolean, progress?: { run: number; of: number }): string {
  const goal = hasBroken ? 'a run that shows the harm more clearly' : 'a cluster that this bug breaks';
  return `Looking for ${goal}${progress ? `: run ${progress.run} of at most ${progress.of}` : ''}`;
}

/** Shown if no run reveals what a function's bug does to a cluster. */
export const NO_IMPACT_FOUND =
  "This bug didn't break any cluster that dsc tried. Some bugs take rare timing to do harm.";

/** Shown if the search for a bug's impact couldn't run. */
export const NO_IMPACT_SEARCH =
  "dsc couldn't run this code in a simulated cluster, so it can't show what the bug does.";

/** More promises than this are counted rather than named. */
const MAX_NAMED = 12;

const DAY_MS = 86_400_000;

const listed = (names: readonly string[]) => new Intl.ListFormat('en').format(names);

/** Says that these functions are right. */
export function worksWords(functions: readonly { id: string }[]): string {
  return `${listed(functions.map(({ id }) => id))} ${functions.length === 1 ? 'works' : 'work'}.`;
}

/** The time of each event. They're all empty if the story takes no time. */
export function storyTimes(story: readonly StoryEvent[]): string[] {
  return story.map(({ at }) => (story.at(-1)!.at < 1 ? '' : formatMs(at, ' ')));
}

/** Formats a duration to the ms. From two days on, the days are split off for readability: `30days+1ms`. */
export function formatMs(ms: number, space = ''): string {
  const days = Math.floor(ms / DAY_MS);
  const rest = Math.round(ms % DAY_MS);
  if (days < 2) return `${Math.round(ms)}${space}ms`;
  return `${days}${space}days${rest === 0 ? '' : `+${rest}${space}ms`}`;
}

/** Says that these other nodes failed to start for the same reason. */
export function sameProblemWords(nodes: readonly string[]): string {
  return `${listed(nodes)} ${nodes.length > 1 ? 'have' : 'has'} the same problem.`;
}

/** For a promise that was neither kept nor broken. */
export function inconclusiveWords({ cause }: Inconclusive): string {
  return cause === 'machine'
    ? "This machine got in the way, so dsc can't tell whether your code keeps this promise."
    : "dsc couldn't tell whether your code keeps this promise.";
}

/** For a run in which nothing broke: the promises that are still open, and the steps that would get them judged. */
export function unjudgedWords(result: VerifyResult) {
  const open = notJudgedIn(result);
  const title = `This run is inconclusive: dsc couldn't judge ${open.length === 1 ? 'a promise' : `${open.length} promises`}.`;
  const steps = [...new Set(open.flatMap(({ next }) => next ?? []))];
  return { title, open, steps };
}

/** A paragraph for each reason why promises weren't judged. */
export function notJudgedWords(promises: readonly { id: string; why: string }[]): string[] {
  const reasons = [...Map.groupBy(promises, ({ why }) => why)];
  return reasons.map(
    ([why, some]) =>
      `${some.length > MAX_NAMED ? `${some.length} promises` : some.map(({ id }) => id).join(', ')}: ${why}`,
  );
}

/** What a run has kept: `all 22 promises kept`, `6 of 22 promises kept, and 16 not judged`. */
export function keptWords({ results, needLive }: VerifyResult): string {
  const all = results.length;
  const kept = results.filter(({ outcome }) => outcome.kind === 'kept').length;
  const notJudged = notJudgedIn({ results }).length;
  const where = needLive.length > 0 ? ' in virtual time' : '';
  const rest = notJudged > 0 ? `, and ${notJudged} not judged` : '';
  if (kept < all) return `${kept} of ${all} promises kept${where}${rest}`;
  if (all === 1) return `the promise was kept${where}`;
  return where ? `${all} promises kept${where}` : `all ${all} promises kept`;
}

/** Without a period: `All 22 promises kept`. */
export function keptTitle(result: VerifyResult): string {
  return keptWords(result).replace(/^./, (letter) => letter.toUpperCase());
}

/**
 * The first fact of each of these checks, which tells what the nodes survived in a passing run.
 * @param survived the checks' ids
 */
export function survivedFacts(results: readonly CheckResult[], survived: readonly string[]): string[] {
  return survived.flatMap((id) => results.filter((check) => check.id === id).flatMap(factsOf)[0] ?? []);
}

/** For a run that kept every promise, but in only one of the two phases. */
export function missingPhaseWords({ session, runtime }: VerifyResult): string {
  const phase = runtime === 'simulated' ? 'on live nodes' : 'in virtual time';
  return `To pass session ${session}, your code also has to be judged ${phase}.`;
}

/** `3 kept, 1 broken, 18 not checked yet`. The numbers add up to all promises that were asked for. */
export function countWords({ results }: VerifyResult): string {
  const parts = Object.entries(STATUSES).flatMap(([checkStatus, { words }]) => {
    const count = results.filter(({ outcome }) => statusOf(outcome) === checkStatus).length;
    return count > 0 || checkStatus === 'pass' ? `${count} ${words}` : [];
  });
  return parts.join(', ');
}

export function errorWords({ node, message }: NodeError): string {
  return `${node} printed ${message}`;
}

/** An outcome in a line or two, for places without room for its evidence. */
export function outcomeWords(outcome: Outcome): string[] {
  switch (outcome.kind) {
    case 'kept':
      return outcome.facts;
    case 'to-write':
      return [`To write: ${outcome.promise.replaceAll('`', '')}`];
    case 'to-build':
      return outcome.stub ? [`To write: ${outcome.stub.name}`] : outcomeWords(outcome.cause);
    case 'not-started':
      return [`Seen: ${outcome.seen}`];
    case 'wrong-function':
      return [outcome.title, `Expected: ${outcome.expected}`, `Yours: ${outcome.seen}`];
    case 'broken': {
      const error = outcome.error ? [`Error: ${errorWords(outcome.error)}`] : [];
      return [...error, `Expected: ${outcome.expected}`, `Seen: ${outcome.seen}`];
    }
    case 'inconclusive':
    case 'not-judged':
      return outcome.next ? [outcome.why, outcome.next] : [outcome.why];
  }
}

/** An outcome's evidence as plain lines, without a timeline. */
export function evidenceOf(outcome: Outcome): string[] {
  const cause = causeOf(outcome);
  if (cause.kind === 'broken' && cause.history.length > 0)
    return [...drawHistory(cause.history, HISTORY_COLUMNS), ...cause.evidence];
  if ('evidence' in cause) return cause.evidence;
  if (cause.kind !== 'wrong-function') return [];
  const facts = cause.account.facts.map(({ label, text }) => `${label}: ${text}`);
  const story = cause.account.story.map(({ at, text, result }) => {
    const when = at < 1 ? '' : `after ${Math.round(at)} ms: `;
    return when + text + result;
  });
  return [...facts, ...story];
}

/** What to know before reading a timeline: `... 12 earlier events · dsc plays node2 and node3`. It can be empty. */
export function timelineNote({ earlier, played }: Pick<Timeline, 'earlier' | 'played'>): string {
  const notes: string[] = [];
  if (earlier > 0) notes.push(`... ${earlier} earlier ${earlier === 1 ? 'event' : 'events'}`);
  if (played) notes.push(`dsc plays ${listed(played)}`);
  return notes.join(' · ');
}

/** Names the parts of kept promises that weren't judged (`Kept.unseen`), one sentence for each. */
export function unseenWords({ results }: VerifyResult): string[] {
  const partly = results.flatMap(({ id, outcome }) =>
    outcome.kind === 'kept' && outcome.unseen ? { id, unseen: outcome.unseen } : [],
  );
  return [...Map.groupBy(partly, ({ unseen }) => unseen)].map(
    ([unseen, checks]) => `In ${listed(checks.map(({ id }) => id))}, dsc judged everything except ${unseen}.`,
  );
}
