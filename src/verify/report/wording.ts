/** The sentences of a verdict, which the terminal and the page each lay out in their own way. */
import { isLiveOnly } from '../pool/jobs.ts';
import {
  type CheckResult,
  type Failure,
  isNextStep,
  keptWords,
  type StoryEvent,
  standingOf,
  type VerifyResult,
} from '../verdict.ts';

export const TITLES = {
  story: 'What happened',
  settings: 'The check started the nodes with',
  output: 'The nodes printed',
  damage: "Here's what that does:",
};

/** More promises than this are counted rather than named. */
const MAX_NAMED = 12;

const DAY_MS = 86_400_000;

const listed = (names: readonly string[]) => new Intl.ListFormat('en').format(names);

/** Says that these functions are right. */
export function worksWords(functions: readonly { id: string }[]): string {
  return `${listed(functions.map(({ id }) => id))} ${functions.length === 1 ? 'works' : 'work'}.`;
}

/** What's wrong with a function, in one sentence. */
export function violationWords({ expected, seen }: Failure): string {
  return `${expected}, ${seen}`;
}

/** The time of each event. They're all empty if the story takes no time. */
export function storyTimes(story: readonly StoryEvent[]): string[] {
  return story.map(({ at }) => (story.at(-1)!.at < 1 ? '' : formatMs(at, ' ')));
}

/** Exact, but with days apart, because nobody can read 2592000001 ms: `30days+1ms`. */
export function formatMs(ms: number, space = ''): string {
  const [days, rest] = [Math.floor(ms / DAY_MS), Math.round(ms % DAY_MS)];
  if (days < 2) return `${Math.round(ms)}${space}ms`;
  return `${days}${space}days${rest === 0 ? '' : `+${rest}${space}ms`}`;
}

/** For the other nodes that didn't start. */
export function sameProblemWords(nodes: readonly string[]): string {
  return `${listed(nodes)} ${nodes.length > 1 ? 'have' : 'has'} the same problem.`;
}

/** For a promise that was neither kept nor broken. */
export function undecidedWords({ verdict }: CheckResult): string {
  return verdict === 'environment'
    ? "This machine got in the way, so dsc can't tell whether your code keeps this promise."
    : "dsc couldn't tell whether your code keeps this promise.";
}

/** For a run in which nothing broke: the promises that are still open, and the steps that would get them judged. */
export function unjudgedWords(result: VerifyResult) {
  const liveOnly = result.results.filter(isLiveOnly).map(({ id, problem }) => ({ id, ...problem! }));
  const open = [...liveOnly, ...result.notJudged];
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

/** Without a period: `All 22 promises kept`. */
export function keptTitle(result: VerifyResult): string {
  return keptWords(result).replace(/^./, (letter) => letter.toUpperCase());
}

/** @param survived see `Lesson` */
export function survivedFacts(results: readonly CheckResult[], survived: readonly string[]): string[] {
  return survived.flatMap((id) => results.find((check) => check.id === id)?.facts[0] ?? []);
}

/** For a run that kept every promise, but in only one of the two acts. */
export function missingActWords({ session, runtime }: VerifyResult): string {
  const act = runtime === 'simulated' ? 'on live nodes' : 'in virtual time';
  return `To pass session ${session}, your code also has to be judged ${act}.`;
}

/** `3 kept, 1 broken, 18 not checked yet`. The numbers add up to all promises that were asked for. */
export function countWords({ results, notJudged }: VerifyResult): string {
  const words = {
    pass: 'kept',
    fail: 'broken',
    inconclusive: 'inconclusive',
    environment: 'stopped by the machine',
    unwritten: 'waiting for your code',
    'not-reached': 'not checked yet',
    other: 'not judged',
  };
  const kinds = [
    ...results.map((each) => (isNextStep(each) ? 'unwritten' : standingOf(each))),
    ...notJudged.map(({ reason }) => (reason in words ? reason : 'other')),
  ];
  const parts = Object.entries(words).flatMap(([kind, word]) => {
    const { length } = kinds.filter((each) => each === kind);
    return length > 0 || kind === 'pass' ? [`${length} ${word}`] : [];
  });
  return parts.join(', ');
}
