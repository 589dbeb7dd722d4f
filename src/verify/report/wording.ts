/** The sentences of a verdict, which the terminal and the panel each lay out in their own way. */

import { describeCodeError, isLoadFailure, type StartFailure } from '../../stack/startup/start-failure.ts';
import { listWords } from '../../systems/display.ts';
import type { Invariant, Stage } from '../check.ts';
import { drawHistory } from '../linearizability/draw.ts';
import type {
  BrokenProperty,
  CheckStatus,
  Inconclusive,
  NodeError,
  Outcome,
  StoryEvent,
  Stub,
  ToBuild,
} from '../outcome.ts';
import { causeOf, errorOf, statusOf } from '../outcome.ts';
import { type CheckResult, factsOf, notJudgedIn, type TypeErrors, type VerifyResult } from '../result.ts';
import { NOT_IMPLEMENTED } from './not-implemented.ts';
import type { Timeline } from './timeline.ts';

/** How wide a history is drawn in plain text. It fits 80 columns, even if it's indented. */
const HISTORY_COLUMNS = 72;

export const TITLES = {
  history: 'These operations contradict each other',
  story: 'What happened',
  settings: 'The check started the nodes with',
  output: 'The nodes printed',
  impact: 'In a cluster with your function,',
};

/** How every list shows a check. Counts come in this order. */
export const STATUSES: Readonly<Record<CheckStatus, { mark: string; words: string }>> = {
  pass: { mark: '✔', words: 'passed' },
  fail: { mark: '✖', words: 'failed' },
  inconclusive: { mark: '?', words: 'inconclusive' },
  environment: { mark: '!', words: 'stopped by the machine' },
  unwritten: { mark: '·', words: 'waiting for your code' },
  'not-reached': { mark: '·', words: 'not run' },
  'not-judged': { mark: '·', words: 'not judged' },
};

/** What the search for a function's impact is doing, before and after a check has failed. */
export function searchWords(hasFailed: boolean, progress?: { run: number; of: number }): string {
  const goal = hasFailed ? 'a run that shows the harm more clearly' : 'a cluster that your function breaks';
  return `Looking for ${goal}${progress ? `: run ${progress.run} of at most ${progress.of}` : ''}`;
}

/**
 * What a bug does to a cluster, without a capital or a final period. A check also fails for things that its title
 * doesn't mention, so only the words of the failed expectation are sure to be true.
 */
export function impactWords({ impact, inWords }: BrokenProperty): string {
  return (impact ?? inWords ?? 'a check fails').replace(/(?<!\.)\.$/, '');
}

/** Code can work despite a type error, and dsc doesn't know whether one caused the failure. */
export function typeErrorsTitle({ first, count }: TypeErrors): string {
  const some = first.length < count ? `${first.length} of ` : '';
  return `${some}${count} type ${count === 1 ? 'error' : 'errors'}, which may be unrelated to this result`;
}

/** Shown if no run reveals what a function's bug does to a cluster. */
export const NO_IMPACT_FOUND =
  "dsc gave up: your function is wrong, but it didn't break a cluster within the search's budget. Some bugs take rare timing to do harm.";

/** Shown if the search for a bug's impact couldn't run. */
export const NO_IMPACT_SEARCH =
  "dsc couldn't run this code in a simulated cluster, so it can't show what the bug does.";

export const DOES_NOT_LOAD: Invariant = {
  property: "Your code doesn't load.",
  hint: 'No check can run until that error is fixed. dsc verify shows its line.',
};

/** What there is to do about a stub. */
export function stubVerb({ isBegun }: Stub): string {
  return isBegun ? 'finish' : 'write';
}

/** Whether a stage's failure says more than that it has reached a stub. */
export function saysMoreThanStub({ cause, stub }: ToBuild): boolean {
  return !stub || (stub.isBegun && !NOT_IMPLEMENTED.test(cause.seen));
}

/** More checks than this are counted rather than named. */
const MAX_NAMED = 12;

const DAY_MS = 86_400_000;

/** Says that these functions are right. */
export function worksWords(functions: readonly { id: string }[]): string {
  return `${listWords(functions.map(({ id }) => id))} ${functions.length === 1 ? 'works' : 'work'}.`;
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

export function startFailureTitle(failure: StartFailure): string {
  return isLoadFailure(failure) ? DOES_NOT_LOAD.property : `${failure.node} ${failure.what}.`;
}

/** Says that these other nodes failed to start for the same reason. */
export function sameProblemWords(nodes: readonly string[]): string {
  return `${listWords(nodes)} ${nodes.length > 1 ? 'have' : 'has'} the same problem.`;
}

/** For a check that neither passed nor failed. */
export function inconclusiveWords({ cause }: Inconclusive): string {
  return cause === 'machine'
    ? "This machine got in the way, so dsc can't tell whether your code passes this check."
    : "dsc couldn't tell whether your code passes this check.";
}

/** For a run in which nothing failed: the checks that are still open, and the steps that would get them judged. */
export function unjudgedWords(result: VerifyResult) {
  const open = notJudgedIn(result);
  const title = `This run is inconclusive: dsc couldn't judge ${open.length === 1 ? 'a check' : `${open.length} checks`}.`;
  const steps = [...new Set(open.flatMap(({ next }) => next ?? []))];
  return { title, open, steps };
}

/** A paragraph for each reason why checks weren't judged. */
export function notJudgedWords(checks: readonly { id: string; why: string }[]): string[] {
  const reasons = [...Map.groupBy(checks, ({ why }) => why)];
  return reasons.map(
    ([why, some]) =>
      `${some.length > MAX_NAMED ? `${some.length} checks` : some.map(({ id }) => id).join(', ')}: ${why}`,
  );
}

/** How much of a run passed: `all 22 checks passed`, `6 of 22 checks passed, and 16 not judged`. */
export function passedWords({ results, needLive }: VerifyResult): string {
  const all = results.length;
  const passed = results.filter(({ outcome }) => outcome.kind === 'passed').length;
  const notJudged = notJudgedIn({ results }).length;
  const where = needLive.length > 0 ? ' in virtual time' : '';
  const rest = notJudged > 0 ? `, and ${notJudged} not judged` : '';
  if (passed < all) return `${passed} of ${all} checks passed${where}${rest}`;
  if (all === 1) return `the check passed${where}`;
  return where ? `${all} checks passed${where}` : `all ${all} checks passed`;
}

/** Without a period: `All 22 checks passed`. */
export function passedTitle(result: VerifyResult): string {
  return passedWords(result).replace(/^./, (letter) => letter.toUpperCase());
}

/**
 * The first fact of each of these checks, which tells what the nodes survived in a passing run.
 * @param survived the checks' ids
 */
export function survivedFacts(results: readonly CheckResult[], survived: readonly string[]): string[] {
  return survived.flatMap((id) => results.filter((check) => check.id === id).flatMap(factsOf)[0] ?? []);
}

/** `7 of 29`, or `7 of 29 from session 8` */
export function stageNumber({ number, of, fromSession }: Stage): string {
  return fromSession ? `${number} of ${of} from session ${fromSession}` : `${number} of ${of}`;
}

/** For a run that passed every check, but in only one of the two phases. */
export function missingPhaseWords({ session, runtime }: VerifyResult): string {
  const phase = runtime === 'simulated' ? 'on live nodes' : 'in virtual time';
  return `To pass session ${session}, your code also has to be judged ${phase}.`;
}

/** `3 passed, 1 failed, 18 not run`. The numbers add up to all checks that were asked for. */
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

function errorLines(outcome: Outcome): string[] {
  const error = errorOf(outcome);
  return error ? [`Error: ${errorWords(error)}`] : [];
}

/** An outcome in a line or two, for places without room for its evidence. */
export function outcomeWords(outcome: Outcome): string[] {
  switch (outcome.kind) {
    case 'passed':
      return outcome.facts;
    case 'to-write':
      return [`To ${stubVerb(outcome)}: ${outcome.property.replaceAll('`', '')}`];
    case 'to-build':
      if (!outcome.stub) return outcomeWords(outcome.cause);
      return [...errorLines(outcome.cause), `To ${stubVerb(outcome.stub)}: ${outcome.stub.name}`];
    case 'not-started':
      return [
        isLoadFailure(outcome.nodes[0]!)
          ? describeCodeError(outcome.nodes[0]!.error!)
          : `Seen: ${outcome.seen}`,
      ];
    case 'wrong-function':
      return [outcome.title, `Expected: ${outcome.expected}`, `Yours: ${outcome.seen}`];
    case 'broken':
      return [...errorLines(outcome), `Expected: ${outcome.expected}`, `Seen: ${outcome.seen}`];
    case 'inconclusive':
    case 'not-judged':
      return [...errorLines(outcome), outcome.why, ...(outcome.next ? [outcome.next] : [])];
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
  if (played) notes.push(`dsc plays ${listWords(played)}`);
  return notes.join(' · ');
}

/** What stands for a gap in a timeline: `12 events left out`. */
export function gapWords(skipped: number): string {
  return `${skipped} ${skipped === 1 ? 'event' : 'events'} left out`;
}

/** Names the parts of passed checks that weren't judged (`Passed.unseen`), one sentence for each. */
export function unseenWords({ results }: VerifyResult): string[] {
  const partly = results.flatMap(({ id, outcome }) =>
    outcome.kind === 'passed' && outcome.unseen ? { id, unseen: outcome.unseen } : [],
  );
  return [...Map.groupBy(partly, ({ unseen }) => unseen)].map(
    ([unseen, checks]) =>
      `In ${listWords(checks.map(({ id }) => id))}, dsc judged everything except ${unseen}.`,
  );
}
