import type { RunningCode } from '../../observe/model/events.ts';
import { stepsOf } from '../../observe/model/replay.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { RunState } from '../../observe/model/workspace-model.ts';
import { statusOf } from '../../verify/outcome.ts';
import { outcomeWords, STATUSES } from '../../verify/report/wording.ts';
import { firstToExplain } from '../../verify/result.ts';
import { element } from '../widgets/dom.ts';
import { pageOf, shortPlace, typeErrorsView, withCode } from './outcome-parts.ts';

/** How the last `dsc verify` ended, in one line at the top of the panel. It opens for the rest. */
export class LastVerdict {
  readonly body = element('div', { class: 'ui-verdict' });
  #shown = '';

  show(run: RunState | undefined, code: RunningCode): void {
    const aboutData =
      run?.verdict === 'pass' && code.kind === 'suspect-data' ? `${code.what} ${code.next}` : '';
    const state = `${run?.id} ${run?.verdict} ${run?.typeErrors?.count} ${aboutData}`;
    if (state === this.#shown) return;
    this.#shown = state;
    const [first = element('p'), ...more] = run ? lines(run) : [];
    if (run?.typeErrors) more.push(element('p', {}, 'Compiler: ', typeErrorsView(run.typeErrors)));
    if (aboutData) more.push(element('p', {}, withNpx(aboutData)));
    const folded = () => element('details', {}, element('summary', {}, ...first.childNodes), ...more);
    this.body.replaceChildren(more.length > 0 ? folded() : first);
    this.body.dataset.verdict = run?.verdict ?? '';
  }
}

function lines(run: RunState): HTMLElement[] {
  const { id, verdict, checks } = run;
  if (verdict === 'running') return [element('p', {}, 'dsc is checking your code ...')];
  if (verdict === 'pass') return [element('p', {}, `✔ Last dsc verify: ${run.passed}`)];
  const first = firstToExplain(checks.flatMap(({ result }) => result ?? []));
  if (!first && verdict === 'interrupted') return [element('p', {}, 'The last dsc verify was interrupted.')];
  const line = (...content: (Node | string)[]) => element('p', {}, ...content);
  if (!first) {
    const open = checks.find((check) => check.verdict === 'not-judged')?.result;
    return [line(`? Last dsc verify: ${run.passed}`), line(open ? outcomeWords(open.outcome).join(' ') : '')];
  }
  const { outcome, property, chapter } = first;
  const words = outcomeWords(outcome).map((text) => line(withNpx(text)));
  if (outcome.kind === 'to-write') {
    return [
      ...words,
      line(shortPlace(outcome.place)),
      line(element('a', { href: pageOf(chapter) }, 'Read about it')),
    ];
  }
  const title = line(element('b', {}, `${STATUSES[statusOf(outcome)].mark} `, withCode(property)));
  if (stepsOf(first).length === 0) return [title, ...words];
  const replay = `?${new URLSearchParams({ run: id, check: first.id })}`;
  return [title, ...words, line(element('a', { href: replay }, 'See what happened, step by step'))];
}
