import type { RunState } from '../../observe/model/cluster-model.ts';
import { firstToExplain } from '../../verify/verdict.ts';
import { element } from '../widgets/dom.ts';
import { pageOf } from './checks.ts';

/** How the last `dsc verify` ended, in a few lines that stay at the top of the panel. */
export class LastVerdict {
  readonly body = element('div', { class: 'ui-verdict', hidden: true });
  #shown = '';

  show(run: RunState | undefined): void {
    const state = `${run?.id} ${run?.verdict}`;
    if (state === this.#shown) return;
    this.#shown = state;
    this.body.hidden = !run || run.verdict === 'running';
    if (run) this.body.replaceChildren(...lines(run));
    this.body.dataset.verdict = run?.verdict ?? '';
  }
}

function lines(run: RunState): HTMLElement[] {
  const { id, verdict, checks } = run;
  if (verdict === 'pass') return [element('p', {}, `✔ Last dsc verify: ${run.kept}`)];
  const first = firstToExplain(checks.flatMap(({ result }) => result ?? []));
  if (!first && verdict === 'interrupted') return [element('p', {}, 'The last dsc verify was interrupted.')];
  if (!first) {
    const why = checks.find((check) => check.why)?.why ?? '';
    return [element('p', {}, `? Last dsc verify: ${run.kept}`), element('p', {}, why)];
  }
  if (first.toWrite) {
    const { name, title, place, chapter } = first.toWrite;
    return [
      element('p', {}, 'To write: ', element('b', {}, name), `. ${title}`),
      element('p', {}, place.split(/[\\/]/).slice(-2).join('/')),
      element('p', {}, element('a', { href: pageOf(chapter) }, 'Read about it')),
    ];
  }
  const { failure, problem } = first;
  const replay = `?${new URLSearchParams({ run: id, check: first.id })}`;
  return [
    element('p', {}, element('b', {}, `${failure ? '✖' : '?'} ${first.promise}`)),
    ...(failure && !failure.notStarted ? [element('p', {}, `Expected: ${failure.expected}`)] : []),
    element('p', {}, failure ? `Seen: ${failure.seen}` : (problem?.why ?? '')),
    ...(failure && failure.timeline.rows.length > 0
      ? [element('p', {}, element('a', { href: replay }, 'See what happened, step by step'))]
      : []),
  ];
}
