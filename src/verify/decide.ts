/** The main decision of `dsc verify`: which checks go to live nodes, and which result counts. */
import type { Check, Property } from './check.ts';
import { isLiveOnly } from './pool/jobs.ts';
import { NOT_REACHED } from './run.ts';
import { type CheckResult, type NotJudged, type VerifyResult, verdictOf } from './verdict.ts';

/** What a learner wants judged. */
export interface Wanted {
  functions: readonly Property[];
  checks: readonly Check[];
  /** Whether these are all of the session's promises. */
  whole: boolean;
  /** Whether live nodes are ruled out. */
  onlySimulated: boolean;
  /** From scratch, a program that can't be simulated can still pass. */
  target?: { fromScratch?: boolean };
}

/** What's left for live nodes to do. */
export interface LiveAct {
  checks: readonly Check[];
  /** Whether the code has passed in virtual time, so that there's a verdict even if this act is put off. */
  canWait: boolean;
}

/** Whether live nodes can judge a check. Of those that need many seeds, they only try a few bad days. */
export function canBeLive({ seeds, deepSeeds }: Check): boolean {
  return seeds === undefined || deepSeeds !== undefined;
}

/**
 * Decides what follows the act in virtual time.
 * @param virtual its result; undefined if it was left out
 * @returns undefined if live nodes aren't used, so that the result in virtual time counts
 */
export function decideLiveAct(wanted: Wanted, virtual: VerifyResult | undefined): LiveAct | undefined {
  const possible = wanted.checks.filter(canBeLive);
  if (!virtual) return { checks: possible, canWait: false };
  if (wanted.onlySimulated || virtual.results.some((each) => each.verdict !== 'pass' && !isLiveOnly(each))) {
    return undefined;
  }
  // If the nodes can't be simulated, live nodes get all they can judge. Otherwise, only the checks that need them.
  const isSimulated = wanted.checks.every(({ id }) => isKept(entryOf(virtual, id)));
  const checks = isSimulated ? possible.filter(({ live }) => live !== undefined) : possible;
  // What live nodes can't show doesn't matter if virtual time has shown it.
  const shown = ({ liveCannotShow: _, ...check }: Check) => check;
  const rest = checks.map((check) => (isKept(entryOf(virtual, check.id)) ? shown(check) : check));
  return checks.length > 0 ? { checks: rest, canWait: isSimulated } : undefined;
}

/**
 * The result that counts. Every report is made from it, so this is where each wanted promise gets its one entry,
 * and where a session is passed.
 * @param virtual undefined if that act was left out; at least one of the two is given
 */
export function conclude(
  wanted: Wanted,
  virtual: VerifyResult | undefined,
  live: VerifyResult | undefined,
): VerifyResult {
  const entries = [...wanted.functions, ...wanted.checks].map((each) => {
    const entry = decidingEntry(each, virtual, live);
    const isExcused = wanted.target?.fromScratch && live && 'reason' in entry && entry.reason === 'code';
    return isExcused ? excused(each, live) : entry;
  });
  const results = entries.filter((entry) => 'verdict' in entry);
  const notJudged = entries.filter((entry) => 'reason' in entry);
  const verdict = verdictOf({ results, notJudged });
  const acts = [virtual, live].flatMap((act) => act?.acts ?? []);
  const needLive = wanted.checks.filter((check) => check.live && !live && isKept(entryOf(virtual, check.id)));
  return {
    ...(live ?? virtual!),
    verdict,
    passed: wanted.whole && verdict === 'pass' && virtual !== undefined && live !== undefined,
    ms: acts.reduce((sum, { ms }) => sum + ms, 0),
    results,
    acts,
    notJudged,
    needLive: needLive.map(({ id }) => id),
    notSimulated:
      virtual?.acts.length === 0
        ? virtual.notJudged[0]?.why
        : virtual?.results.find(isLiveOnly)?.problem?.why,
    ...(virtual?.comparison && { comparison: virtual.comparison }),
  };
}

type Entry = CheckResult | NotJudged;

/** If a promise belongs to both acts, the live one decides, unless it didn't get that far. */
function decidingEntry({ id, promise }: Property, virtual?: VerifyResult, live?: VerifyResult): Entry {
  const [first, second] = [entryOf(virtual, id), entryOf(live, id)];
  const reason = second && 'reason' in second ? second.reason : undefined;
  if (reason === 'not-reached' && isKept(first)) return first;
  if (second && !(reason === 'not-live' && first)) return second;
  if (!virtual) return { id, promise, reason: 'left-out', why: '--live leaves out what needs virtual time.' };
  if (!first) return { id, promise, ...NOT_REACHED };
  if (!live || !('verdict' in first && isLiveOnly(first))) return first;
  return { id, promise, reason: 'code', why: first.problem!.why, next: first.problem!.next };
}

/** A promise that only the simulation could have judged. That's not worth saying until live nodes keep the others. */
function excused({ id, promise, liveCannotShow }: Property & Partial<Check>, live: VerifyResult): NotJudged {
  if (live.results.some(({ verdict }) => verdict !== 'pass')) return { id, promise, ...NOT_REACHED };
  const what = liveCannotShow ?? 'what takes hundreds of runs';
  return {
    id,
    promise,
    reason: 'not-live',
    why: `Live nodes can't show ${what}.`,
  };
}

function entryOf(act: VerifyResult | undefined, id: string): Entry | undefined {
  return act && [...act.results, ...act.notJudged].find((entry) => entry.id === id);
}

function isKept(entry: Entry | undefined): entry is CheckResult & { verdict: 'pass' } {
  return entry !== undefined && 'verdict' in entry && entry.verdict === 'pass';
}
