import type { CheckState, RunState } from '../../observe/model/cluster-model.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import { type CheckResult, nudgeOf } from '../../verify/verdict.ts';
import { element, keyed, write } from '../widgets/dom.ts';
import { timelineView } from './timeline.ts';

const MARKS = {
  pass: '✔',
  fail: '✖',
  inconclusive: '?',
  environment: '!',
  running: '…',
  waiting: '·',
  unwritten: '·',
  'not-judged': '·',
};
const WORDS = {
  pass: 'kept',
  fail: 'broken',
  inconclusive: 'no verdict',
  environment: 'stopped by this machine',
  running: 'running',
  waiting: 'not checked yet',
  unwritten: 'waiting for your code',
  'not-judged': 'not judged',
  interrupted: 'interrupted',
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
    const state = `${kept} of ${checks.length} kept · ${verdict && WORDS[verdict]}`;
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
    element('span', {}, promise),
    ' ',
    element('span', { class: 'ui-faint' }),
  );
}

function update(item: HTMLElement, { verdict, result, why: reason }: CheckState, run: string): void {
  if (item.dataset.verdict === verdict) return;
  item.dataset.verdict = verdict;
  write(item.querySelector('.ui-mark')!, MARKS[verdict]);
  const took = result ? `, ${(result.ms / 1000).toFixed(1)} s` : '';
  write(item.querySelector('.ui-faint')!, `${WORDS[verdict]}${reason ? `: ${reason}` : took}`);
  if (result && verdict !== 'pass' && verdict !== 'unwritten') item.append(why(result, run));
}

/**
 * What was expected and seen, the timeline, the hint, and the chapter. If nodes didn't start, only their
 * error is shown.
 */
function why({ id, failure, problem, hints, chapter }: CheckResult, run: string): HTMLElement {
  if (failure?.notStarted) {
    const code = element('pre', { class: 'ui-scroll' }, failure.evidence.join('\n'));
    return element('div', { class: 'ui-why' }, element('p', {}, failure.seen), code);
  }
  const facts: [string, string[]][] = failure
    ? [
        ['Expected', [failure.expected]],
        ['Seen', [failure.seen]],
        ['Evidence', failure.evidence],
        ['Settings', failure.settings ? [failure.settings] : []],
        ['Hint', [withNpx(nudgeOf({ failure, hints }) ?? `dsc hint ${failure.culprit ?? id}`)]],
      ]
    : [
        ['Why', [problem?.why ?? '']],
        ['Next', [withNpx(problem?.next ?? '')]],
      ];
  const rows = facts
    .filter(([, texts]) => texts.length > 0)
    .flatMap(([term, texts]) => [element('dt', {}, term), ...texts.map((text) => element('dd', {}, text))]);
  const links = element(
    'p',
    { class: 'ui-row' },
    element('a', { href: pageOf(chapter) }, 'Read the chapter'),
  );
  const box = element('div', { class: 'ui-why' }, element('dl', {}, ...rows), links);
  if (failure && failure.timeline.rows.length > 0) {
    const replay = `?${new URLSearchParams({ run, check: id })}`;
    links.append(element('a', { href: replay }, 'Step through it'));
    const frame = { class: 'ui-scroll', tabindex: 0, role: 'group', 'aria-label': 'Timeline' };
    const { list } = timelineView(failure.timeline);
    box.append(element('details', {}, element('summary', {}, 'Timeline'), element('div', frame, list)));
  }
  return box;
}

/** The address of a page such as `consensus/13-raft.md#terms`. */
export function pageOf(chapter: string): string {
  return `${path_to_root}${chapter.replace(/\.md(?=#|$)/, '.html')}`;
}
