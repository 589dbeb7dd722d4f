/** Decides which acts a submission gets, how far to believe them, and what it has earned. */
import type { ActReport, ActRequest, Outcome, Program } from './protocol.ts';
import { type Item, type Rubric, total } from './rubric.ts';
import type { Submission } from './submission.ts';

/** The second is for checks whose situation never arose with the first. */
export const SEEDS = [1, 1001] as const;

/** How Node, Python, and Go say that a package isn't installed. */
const NO_PACKAGE = /Cannot\s+find\s+package|No\s+module\s+named|GOPROXY=off|go\.mod\s+requires\s+go/;

/** Runs an act. @returns its report, or why there's none */
export type RunAct = (request: Omit<ActRequest, 'session'>) => Promise<ActReport | string>;

export interface Grade {
  /** Anything but `graded` needs a person. */
  status: 'graded' | 'flagged' | 'no-verdict';
  /** Null if a person has to decide. */
  points: number | null;
  /** For each promise of the rubric, by id. */
  outcomes: Record<string, Exclude<Outcome, 'other-act'>>;
  /** Sentences for that person. */
  notes: string[];
  feedback: string;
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
  // One without points might be the better one, unless the other has them all.
  const rank = ({ points }: Grade) => (points === total(rubric) ? points + 1 : (points ?? total(rubric)));
  const best: Grade = grades.sort((one, other) => rank(other) - rank(one))[0] ?? {
    status: 'graded',
    points: 0,
    outcomes: allAre('broken', rubric),
    notes: [],
    feedback: "There's no code for this session.",
  };
  const mayHaveCost = notes.length > 0 && best.points !== null && best.points < total(rubric);
  return { ...best, status: mayHaveCost ? 'flagged' : best.status, notes: [...best.notes, ...notes] };
}

async function gradeProgram(program: Program, rubric: Rubric, run: RunAct): Promise<Grade> {
  const virtual = await judgeTwice('virtual', program, rubric, run);
  const claimed = having('kept', virtual, rubric);
  const unsimulated = having('other-act', virtual, rubric);
  const witnesses = chooseWitnesses(claimed);
  const forLive = rubric.filter(
    (item) => witnesses.includes(item) || (unsimulated.includes(item) && item.live !== 'never'),
  );
  const live = await judgeTwice('live', program, forLive, run);

  // As in `dsc verify`, a program from scratch can pass without what only a simulation can show.
  const rest = (['broken', 'no-verdict'] as const).find((each) =>
    Object.values(live.outcomes).includes(each),
  );
  const unshown = program.language || forLive.length === 0 ? 'no-verdict' : (rest ?? 'kept');
  const decide = ({ id }: Item) =>
    [live.outcomes[id], virtual.outcomes[id]].find((each) => each !== undefined && each !== 'other-act') ??
    unshown;
  const outcomes = Object.fromEntries(rubric.map((item) => [item.id, decide(item)]));
  const isBroken = having('broken', virtual, rubric).length > 0;
  const isKept = having('kept', { outcomes }, rubric).length === rubric.length;
  const feedback = isKept ? '' : isBroken ? virtual.feedback : live.feedback || virtual.feedback;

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
  if (NO_PACKAGE.test(feedback)) notes.push("It might need a package that the grader doesn't have.");
  return { status: notes.length > 0 ? 'flagged' : 'graded', points, outcomes, notes, feedback };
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

function having(outcome: Outcome, { outcomes }: Pick<ActReport, 'outcomes'>, items: Rubric): Rubric {
  return items.filter(({ id }) => outcomes[id] === outcome);
}

function allAre<Each extends Outcome>(outcome: Each, items: Rubric): Record<string, Each> {
  return Object.fromEntries(items.map(({ id }) => [id, outcome]));
}

function named(items: Rubric): string {
  return items.map(({ id }) => id).join(', ');
}
