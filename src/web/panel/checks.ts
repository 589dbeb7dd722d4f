import { type CheckState, progressWords, type RunState } from '../../observe/model/workspace-model.ts';
import { isNotJudged, isProblem } from '../../verify/outcome.ts';
import { STATUSES } from '../../verify/report/wording.ts';
import type { CheckResult } from '../../verify/result.ts';
import { element, keyed, partOf, write } from '../widgets/dom.ts';
import { withCode } from './outcome-parts.ts';
import { outcomeView } from './outcome-view.ts';

const STATES = {
  ...STATUSES,
  running: { mark: '…', words: 'running' },
  interrupted: { mark: '·', words: 'interrupted' },
};

/**
 * Lists the checks of the last `dsc verify` as their results arrive. Failed checks come with evidence and a
 * timeline.
 */
export class Checks {
  readonly body: HTMLElement;
  readonly #list = element('ul');
  readonly #summary = element('p', { class: 'ui-faint' });

  constructor() {
    this.body = element('div', {}, this.#summary, this.#list);
  }

  show(run: RunState | undefined): void {
    const { id = '', checks = [] } = run ?? {};
    write(this.#summary, run ? summaryOf(run) : "There's no recent run of npx dsc verify for this session.");
    keyed(
      this.#list,
      checks,
      (check) => `${id} ${check.id}`,
      make,
      (item, check) => update(item, check, run!),
    );
  }
}

function summaryOf(run: RunState): string {
  if (run.verdict === 'pass') return run.passed!;
  const failed = run.checks.filter(({ verdict, result }) => verdict === 'fail' && !result?.impactOf).length;
  return progressWords(run, failed > 0 ? `${failed} failed` : STATES[run.verdict].words);
}

function make({ property }: CheckState): HTMLElement {
  return element(
    'li',
    { class: 'ui-check' },
    element('span', { class: 'ui-mark', 'aria-hidden': 'true' }),
    ' ',
    withCode(property),
    ' ',
    element('span', { class: 'ui-faint' }),
  );
}

function update(item: HTMLElement, { id, verdict, result }: CheckState, run: RunState): void {
  const typeErrors = run.typeErrors?.check === id ? run.typeErrors : undefined;
  const shown = `${verdict} ${typeErrors !== undefined}`;
  if (item.dataset.shown === shown) return;
  item.dataset.shown = shown;
  item.dataset.verdict = verdict;
  const { mark, words } = STATES[verdict];
  write(partOf(item, '.ui-mark'), mark);
  write(partOf(item, '.ui-faint'), words + detailOf(result));
  item.querySelector('.ui-why')?.remove();
  if (result && isProblem(result.outcome)) {
    item.append(element('div', { class: 'ui-why' }, ...outcomeView(result, run.id, typeErrors)));
  }
}

/** How long it took, or why it wasn't judged. */
function detailOf(result: CheckResult | undefined): string {
  if (!result || isNotJudged(result.outcome, 'not-reached')) return '';
  if (result.impactOf) return ` afterward, when dsc tried your ${result.impactOf} in a cluster`;
  return result.outcome.kind === 'not-judged'
    ? `: ${result.outcome.why}`
    : `, ${(result.ms / 1000).toFixed(1)} s`;
}
