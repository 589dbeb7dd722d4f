import type { CheckState, RunState } from '../../observe/model/cluster-model.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import { isNotJudged, isProblem } from '../../verify/outcome.ts';
import { STATUSES } from '../../verify/report/wording.ts';
import { type CheckResult, firstHintOf, subjectOf } from '../../verify/result.ts';
import type { OutcomeHost } from '../verdict/outcome-view.ts';
import { outcomeView } from '../verdict/outcome-view.ts';
import { folded, withCode } from '../verdict/parts.ts';
import { element, keyed, partOf, write } from '../widgets/dom.ts';
import { timelineView } from './timeline.ts';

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
    const kept = checks.filter((check) => check.verdict === 'pass').length;
    const state = `${kept} of ${checks.length} kept · ${verdict && STATES[verdict].words}`;
    const summary = run?.verdict === 'pass' ? run.kept! : state;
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

function make({ promise }: CheckState): HTMLElement {
  return element(
    'li',
    { class: 'ui-check' },
    element('span', { class: 'ui-mark', 'aria-hidden': 'true' }),
    ' ',
    withCode(promise),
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
    item.append(element('div', { class: 'ui-why' }, ...outcomeView(result, panelHost(run))));
  }
}

/** How long it took, or why it wasn't judged. */
function detailOf(result: CheckResult | undefined): string {
  if (!result || isNotJudged(result.outcome, 'not-reached')) return '';
  return result.outcome.kind === 'not-judged'
    ? `: ${result.outcome.why}`
    : `, ${(result.ms / 1000).toFixed(1)} s`;
}

/**
 * The panel's own links and hints for the shared view of an outcome.
 * @param run the id of the recorded run
 */
function panelHost(run: string): OutcomeHost {
  const prose = (text: string) => withCode(withNpx(text));
  return {
    shorten: (text) => text,
    prose,
    place: (place) => element('code', {}, shortPlace(place)),
    hints: (check) => prose(firstHintOf(check) ?? `dsc hint ${subjectOf(check)}`),
    timeline({ id }, timeline) {
      const frame = { class: 'ui-scroll', tabindex: 0, role: 'group', 'aria-label': 'Timeline' };
      const link = element('a', { href: `?${new URLSearchParams({ run, check: id })}` }, 'Step through it');
      return [folded('Timeline', element('div', frame, timelineView(timeline).list)), element('p', {}, link)];
    },
    showsPromise: true,
  };
}

/** The end of an absolute path, which is all that the panel has room for: `store/ring.ts:12`. */
export function shortPlace(place: string): string {
  return place.split(/[\\/]/).slice(-2).join('/');
}
