import { useMemo } from 'preact/hooks';
import { type CheckState, progressWords, type RunState } from '../../observe/model/workspace-model.ts';
import { isNotJudged, isProblem } from '../../verify/outcome.ts';
import { STATUSES } from '../../verify/report/wording.ts';
import type { CheckResult } from '../../verify/result.ts';
import { WithCode } from './outcome-parts.tsx';
import { OutcomeView } from './outcome-view.tsx';

const STATES = {
  ...STATUSES,
  running: { mark: '…', words: 'running' },
  interrupted: { mark: '·', words: 'interrupted' },
};

/**
 * Lists the checks of the last `dsc verify` as their results arrive. Failed checks come with evidence and a
 * timeline.
 */
export function CheckList({ run }: { run: RunState | undefined }) {
  return (
    <div>
      <p class="ui-faint">
        {run ? summaryOf(run) : "There's no recent run of npx dsc verify for this session and this code."}
      </p>
      <ul>
        {run?.checks.map((check) => (
          <Check key={`${run.id} ${check.id}`} check={check} run={run} />
        ))}
      </ul>
    </div>
  );
}

function summaryOf(run: RunState): string {
  if (run.verdict === 'pass') return run.passed!;
  const failed = run.checks.filter(({ verdict, result }) => verdict === 'fail' && !result?.impactOf).length;
  return progressWords(run, failed > 0 ? `${failed} failed` : STATES[run.verdict].words);
}

function Check({ check: { id, property, verdict, result }, run }: { check: CheckState; run: RunState }) {
  const { mark, words } = STATES[verdict];
  const typeErrors = run.typeErrors?.check === id ? run.typeErrors : undefined;
  // A timeline can be long, and the panel is redrawn several times a second.
  const why = useMemo(
    () =>
      result &&
      isProblem(result.outcome) && <OutcomeView check={result} run={run.id} typeErrors={typeErrors} />,
    [result, run.id, typeErrors],
  );
  return (
    <li class="ui-check" data-verdict={verdict}>
      <span class="ui-mark" aria-hidden="true">
        {mark}
      </span>{' '}
      <WithCode text={property} /> <span class="ui-faint">{words + detailOf(result)}</span>
      {why && <div class="ui-why">{why}</div>}
    </li>
  );
}

/** How long it took, or why it wasn't judged. */
function detailOf(result: CheckResult | undefined): string {
  if (!result || isNotJudged(result.outcome, 'not-reached')) return '';
  if (result.impactOf) return ` afterward, when dsc tried your ${result.impactOf} in a cluster`;
  return result.outcome.kind === 'not-judged'
    ? `: ${result.outcome.why}`
    : `, ${(result.ms / 1000).toFixed(1)} s`;
}
