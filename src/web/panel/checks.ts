import type { CheckState, RunState } from '../../observe/model/cluster-model.ts';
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
    const { id = '', verdict, checks = [] } = run ?? {};
    const count = (status: CheckState['verdict']) => checks.filter((each) => each.verdict === status).length;
    const rest = count('fail') > 0 ? `${count('fail')} failed` : verdict && STATES[verdict].words;
    const state = `${count('pass')} of ${checks.length} passed · ${rest}`;
    const summary = run?.verdict === 'pass' ? run.passed! : state;
    write(this.#summary, run ? summary : "You haven't run npx dsc verify yet.");
    keyed(
      this.#list,
      checks,
      (check) => `${id} ${check.id}`,
      make,
      (item, check) => update(item, check, id),
    );
  }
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

function update(item: HTMLElement, { verdict, result }: CheckState, run: string): void {
  if (item.dataset.verdict === verdict) return;
  item.dataset.verdict = verdict;
  const { mark, words } = STATES[verdict];
  write(partOf(item, '.ui-mark'), mark);
  write(partOf(item, '.ui-faint'), words + detailOf(result));
  item.querySelector('.ui-why')?.remove();
  if (result && isProblem(result.outcome)) {
    item.append(element('div', { class: 'ui-why' }, ...outcomeView(result, run)));
  }
}

/** How long it took, or why it wasn't judged. */
function detailOf(result: CheckResult | undefined): string {
  if (!result || isNotJudged(result.outcome, 'not-reached')) return '';
  return result.outcome.kind === 'not-judged'
    ? `: ${result.outcome.why}`
    : `, ${(result.ms / 1000).toFixed(1)} s`;
}
