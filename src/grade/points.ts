/** Decides which acts a submission gets, how far to believe them, and what it has earned. */
import type { ActReport, ActRequest, Credit, Program } from './protocol.ts';
import { trackOfProgram } from './protocol.ts';
import { type Item, type Rubric, total } from './rubric.ts';
import type { Submission } from './submission.ts';

/** The second seed is for checks whose situation never arose with the first. */
export const SEEDS = [1, 1001] as const;

/** Runs an act. @returns its report, or why there's none */
export type RunAct = (request: Omit<ActRequest, 'session'>) => Promise<ActReport | string>;

export interface Grade {
  /** Anything but `graded` needs a person. */
  status: 'graded' | 'flagged' | 'no-verdict';
  /** Null if a person has to decide. */
  points: number | null;
  /** For each promise of the rubric, by id. */
  outcomes: Record<string, Credit>;
  /** Notes for the instructor. */
  notes: string[];
  feedback: string;
}

/** The most points that this submission could have earned. Promises that weren't judged don't count. */
export function outOf({ outcomes }: Grade, rubric: Rubric): number {
  return total(rubric.filter(({ id }) => outcomes[id] !== 'not-judged'));
}

/** The grade of a submission that couldn't be judged at all. */
export function noVerdict(rubric: Rubric, why: string): Grade {
  return {
    status: 'no-verdict',
    points: null,
    outcomes: allAre('no-verdict', rubric),
    notes: [why],
    feedback: '',
  };
}

/** Grades a submission. If it has work in both languages, the better one counts. */
export async function gradeSubmission(
  { programs, notes }: Submission,
  rubric: Rubric,
  run: RunAct,
): Promise<Grade> {
  const grades: Grade[] = [];
  for (const program of programs) grades.push(await gradeProgram(program, rubric, run));
  // An ungraded program outranks all but a perfect score.
  const rank = ({ points }: Grade) => (points === total(rubric) ? points + 1 : (points ?? total(rubric)));
  const best: Grade = grades.sort((one, other) => rank(other) - rank(one))[0] ?? {
    status: 'graded',
    points: 0,
    outcomes: allAre('broken', rubric),
    notes: [],
    feedback: "There's no code for this session.",
  };
  const mayHaveCost = notes.length > 0 && best.points !== null && best.points < outOf(best, rubric);
  return { ...best, status: mayHaveCost ? 'flagged' : best.status, notes: [...best.notes, ...notes] };
}

async function gradeProgram(program: Program, rubric: Rubric, run: RunAct): Promise<Grade> {
  const virtual = await judgeInVirtualTime(program, rubric, run);
  const claimed = having('kept', virtual, rubric);
  const unsimulated = having('not-judged', virtual, rubric);
  const witnesses = chooseWitnesses(claimed);
  const forLive = rubric.filter(
    (item) => witnesses.includes(item) || (unsimulated.includes(item) && item.live !== 'never'),
  );
  const live = await judgeTwice('live', program, forLive, run);

  // As in `dsc verify`, some tracks can be passed without what only a simulation can show.
  const isExcused = trackOfProgram(program).simulation === 'optional' && forLive.length > 0;
  const decide = ({ id }: Item): Credit => {
    const judged = [live.outcomes[id], virtual.outcomes[id]].find(
      (credit) => credit && credit !== 'not-judged',
    );
    return judged ?? (isExcused ? 'not-judged' : 'no-verdict');
  };
  const outcomes = Object.fromEntries(rubric.map((item) => [item.id, decide(item)]));
  const hasProblem = Object.values(outcomes).some((credit) => credit === 'broken' || credit === 'no-verdict');
  const decidingAct = having('broken', virtual, rubric).length > 0 || !live.feedback ? virtual : live;
  const feedback = hasProblem ? decidingAct.feedback : '';

  const contradicted = having('broken', live, witnesses);
  if (contradicted.length > 0) {
    const note = `Live nodes contradict a pass in virtual time: ${named(contradicted)}.`;
    return { status: 'flagged', points: null, outcomes, notes: [note], feedback: live.feedback };
  }
  const open = having('no-verdict', { outcomes }, rubric).filter(({ points }) => points > 0);
  if (open.length > 0) {
    const note = virtual.trouble ?? live.trouble ?? `There's no verdict for ${named(open)}.`;
    return { status: 'no-verdict', points: null, outcomes, notes: [note], feedback };
  }
  const points = total(having('kept', { outcomes }, rubric));
  const notes: string[] = [];
  if (points > 0 && !having('kept', live, rubric).some(({ isFree }) => !isFree))
    notes.push('Live nodes can confirm none of these points, so read the code.');
  if (virtual.gaps.length > 0)
    notes.push(
      `It was judged live, because ${named(virtual.gaps)} fails only in virtual time. That's either a gap in the simulation or a race.`,
    );
  if (decidingAct.lacksPackage) notes.push("It might need a package that the grader doesn't have.");
  return { status: notes.length > 0 ? 'flagged' : 'graded', points, outcomes, notes, feedback };
}

/** As in `dsc verify`, if a stage without faults fails here but passes live, none of the simulation's failures count. */
async function judgeInVirtualTime(program: Program, rubric: Rubric, run: RunAct) {
  const virtual = await judgeTwice('virtual', program, rubric, run);
  const doubted = rubric.filter(({ id }) => id === virtual.unconfirmed);
  const live = await judgeTwice('live', program, doubted, run);
  if (having('broken', live, doubted).length === doubted.length) return { ...virtual, gaps: [] };
  const gaps = having('kept', live, doubted);
  const notKept = rubric.filter(({ id }) => virtual.outcomes[id] !== 'kept');
  const instead = allAre(gaps.length > 0 ? 'not-judged' : 'no-verdict', notKept);
  return { ...virtual, gaps, outcomes: { ...virtual.outcomes, ...instead } };
}

/** The kept promises that live nodes have to confirm: the usual ones, but at least two. A starter's would prove nothing. */
function chooseWitnesses(claimed: Rubric): Rubric {
  const earned = (live: Item['live']) => claimed.filter((item) => item.live === live && !item.isFree);
  return [...earned('always'), ...earned('can')].slice(0, Math.max(2, earned('always').length));
}

/**
 * Runs an act, and again for the promises that have no verdict. A busy machine can affect live nodes, so there, a
 * promise is broken only if it breaks twice. If it breaks once, a person decides.
 * @returns `trouble` if the last run had no report
 */
async function judgeTwice(act: ActRequest['act'], program: Program, items: Rubric, run: RunAct) {
  const result: ActReport & { trouble?: string } = { outcomes: allAre('no-verdict', items), feedback: '' };
  const attempt = (some: Rubric, seed: number) =>
    run({ ...program, act, seed, ids: some.map(({ id }) => id) });
  if (items.length === 0) return result;
  const first = await attempt(items, SEEDS[0]);
  if (typeof first !== 'string') Object.assign(result, first);
  const broken = having('broken', result, items);
  const again = [...having('no-verdict', result, items), ...(act === 'live' ? broken : [])];
  if (again.length === 0) return result;
  // A crash might not happen in a regrade, so it mustn't change the seed.
  const second = await attempt(again, typeof first === 'string' || act === 'live' ? SEEDS[0] : SEEDS[1]);
  if (typeof second === 'string')
    return { ...result, outcomes: { ...result.outcomes, ...allAre('no-verdict', again) }, trouble: second };
  const unsteady =
    act === 'live'
      ? again.filter((item) => broken.includes(item) !== (second.outcomes[item.id] === 'broken'))
      : [];
  result.outcomes = { ...result.outcomes, ...second.outcomes, ...allAre('no-verdict', unsteady) };
  if (broken.length === 0) result.feedback = second.feedback;
  return result;
}

function having(outcome: Credit, { outcomes }: Pick<ActReport, 'outcomes'>, items: Rubric): Rubric {
  return items.filter(({ id }) => outcomes[id] === outcome);
}

function allAre<Each extends Credit>(outcome: Each, items: Rubric): Record<string, Each> {
  return Object.fromEntries(items.map(({ id }) => [id, outcome]));
}

function named(items: Rubric): string {
  return items.map(({ id }) => id).join(', ');
}
