import { keptWords, type RunState } from '../../observe/model/cluster-model.ts';
import { element } from '../widgets/dom.ts';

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
  if (verdict === 'pass') return [element('p', {}, `✔ Last dsc verify: ${keptWords(run)}`)];
  const first = checks.find(({ result }) => result && result.verdict !== 'pass')?.result;
  if (!first) return [element('p', {}, 'The last dsc verify was interrupted.')];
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
