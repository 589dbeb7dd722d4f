import { type CheckStatus, isFailure, statusOf } from '../../verify/outcome.ts';
import { passedWords, STATUSES } from '../../verify/report/wording.ts';
import { type CheckResult, statusOfRun, type TypeErrors } from '../../verify/result.ts';
import { ClusterModel } from './cluster-model.ts';
import type { ClusterEvent, RunEvent, RunningCode } from './events.ts';

export interface CheckState {
  id: string;
  property: string;
  verdict: CheckStatus | 'running';
  result?: CheckResult;
}

/** A run of `dsc verify`. */
export interface RunState {
  id: string;
  session: number;
  verdict: CheckStatus | 'running' | 'interrupted';
  /** While it's running, those of the live phase, and none before that. Afterward, all that were asked for. */
  checks: CheckState[];
  /** Once it's over, how many checks passed: `all 22 checks passed`. */
  passed?: string;
  typeErrors?: TypeErrors | undefined;
  isOfOtherCode?: boolean;
}

/** A course folder's cluster, and the last run of its checks. Figures have no checks, so pages don't load this. */
export class WorkspaceModel extends ClusterModel {
  /** Whether dsc is looking for a cluster that a wrong function breaks. */
  isSearching = false;
  #run: RunState | undefined;

  /** The last run of `dsc verify`, unless it's about another session or other code. */
  get run(): RunState | undefined {
    const isOfOtherSession = this.cluster && this.cluster.session !== this.#run?.session;
    return isOfOtherSession || this.#run?.isOfOtherCode ? undefined : this.#run;
  }

  /** There's news only of a run that's shown. */
  #announce(text: string, at: number, subject?: string): void {
    if (this.run) this.onNews(text, at, subject);
  }

  override handle(event: ClusterEvent): void {
    if (event.type === 'verify') this.#takeRun(event);
    else super.handle(event);
  }

  #takeRun({ at, run: id, event }: RunEvent): void {
    if (event.type === 'search') this.isSearching = event.isRunning;
    if (event.type === 'pending' || event.type === 'started') {
      const isNew = this.#run?.verdict !== 'running';
      const named = event.type === 'started' ? event.checks : [];
      const checks = named.map((check) => ({ ...check, verdict: 'not-reached' as const }));
      this.#run = { id, session: event.session, verdict: 'running', checks };
      if (isNew) this.#announce('dsc verify has started', at, 'verify');
    }
    const run = this.#run;
    if (run?.id !== id) return;
    const decide = (state: Pick<CheckState, 'id' | 'verdict' | 'result'>) => {
      const check = run.checks.find((candidate) => candidate.id === state.id);
      if (check) Object.assign(check, state);
    };
    if (event.type === 'check-started') decide({ id: event.id, verdict: 'running' });
    if (event.type === 'check-finished') {
      const { result } = event;
      decide({ id: result.id, verdict: statusOf(result.outcome), result });
      if (isFailure(result.outcome))
        this.#announce(`Check failed: ${result.property.replaceAll('`', '')}`, at);
    }
    if (event.type === 'finished') {
      const { verdict, results } = event.result;
      run.verdict = statusOfRun(event.result);
      run.typeErrors = event.result.typeErrors;
      run.passed = passedWords(event.result);
      run.checks = results.map((result) => ({
        id: result.id,
        property: result.property,
        verdict: statusOf(result.outcome),
        result,
      }));
      this.#announce(
        `dsc verify: ${verdict === 'pass' ? run.passed : STATUSES[run.verdict].words}`,
        at,
        'verify',
      );
    }
    if (event.type === 'code-compared') run.isOfOtherCode = !event.isSame;
    if (event.type === 'type-errors') run.typeErrors = event.errors;
    if (event.type === 'ended' && run.verdict === 'running') {
      run.verdict = 'interrupted';
      this.#announce('dsc verify was interrupted', at, 'verify');
    }
  }
}

/** The heading of a run's checks. Only runs of the learner's code are recorded, even while the nodes run ours. */
export function checksTitle({ kind }: RunningCode): string {
  return kind === 'solution' ? 'Checks of your code' : 'Checks';
}

/**
 * How far a run has come, and its state: `2 of 3 passed on live nodes · running`. A run that has stopped early says
 * nothing about the other checks, which may have passed before: `1 failed · 21 not run this time`.
 */
export function progressWords({ verdict, checks }: RunState, state: string): string {
  if (checks.length === 0) return state;
  const passed = checks.filter((check) => check.verdict === 'pass').length;
  if (verdict === 'running' || verdict === 'interrupted')
    return `${passed} of ${checks.length} passed on live nodes · ${state}`;
  // A check in which dsc tried a wrong function afterward wasn't part of the run.
  const notRun = checks.filter((check) => check.verdict === 'not-reached' || check.result?.impactOf).length;
  if (notRun === 0) return `${passed} of ${checks.length} passed · ${state}`;
  return [...(passed > 0 ? [`${passed} passed`] : []), state, `${notRun} not run this time`].join(' · ');
}
