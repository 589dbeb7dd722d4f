/** Lays out the verdict below an editor. */
import { withNpx } from '../../observe/model/with-npx.ts';
import { isNotJudged } from '../../verify/outcome.ts';
import * as words from '../../verify/report/wording.ts';
import {
  type CheckResult,
  firstHintOf,
  firstToExplain,
  notJudgedIn,
  subjectOf,
  type VerifyResult,
} from '../../verify/result.ts';
import type { NoImpact } from '../../verify/virtual/impact.ts';
import { COURSE, type FoundImpact, type Verified } from '../judge/protocol.ts';
import { timelineView } from '../panel/timeline.ts';
import type { OutcomeHost } from '../verdict/outcome-view.ts';
import { outcomeView } from '../verdict/outcome-view.ts';
import type { Part } from '../verdict/parts.ts';
import { folded, headline, pageOf, rows, withCode } from '../verdict/parts.ts';
import { button, element } from '../widgets/dom.ts';
import type { Starter } from './site-data.ts';

const LEFT_OVER =
  'You began it in an earlier session. To use our version instead, follow the link, and press Reset there.';

/** A line of a file in a course folder, from 1. */
export interface Mistake {
  path: string;
  line: number;
  message: string;
}

export interface VerdictContext {
  starter: Starter;
  /** The functions of this session that are right. */
  working: readonly CheckResult[];
  goTo(mistake: Mistake): void;
}

/** The first broken promise, or what comes next. */
export function verdictView({ result, run }: Verified, context: VerdictContext): HTMLElement {
  const sum = element('p', { class: 'ui-faint' }, `${words.countWords(result)} · seed ${result.seed}`);
  const view = (...parts: Part[]) => element('div', {}, ...parts, sum);
  if (result.verdict === 'pass') return view(...passed(result, context.starter));
  const first = firstToExplain(result.results);
  if (!first) return view(...unjudged(result));
  const { outcome } = first;
  const explanation = outcomeView(first, editorHost(run, context));
  if (outcome.kind === 'not-started' || outcome.kind === 'broken') return view(...explanation);
  const works = context.working.length > 0 ? worksView(context.working) : undefined;
  if (outcome.kind !== 'to-write') return view(works, ...explanation);

  const isLeftOver = SITE.tasks.some(
    ({ session, page }) => session < result.session && pageOf(outcome.chapter).includes(page),
  );
  const prevented = result.results.filter((each) =>
    isNotJudged(each.outcome, 'not-callable', 'not-simulated'),
  );
  return view(
    works,
    ...(prevented.length > 0 ? unjudged({ ...result, results: prevented }) : []),
    ...explanation,
    isLeftOver ? element('p', {}, LEFT_OVER) : undefined,
  );
}

function editorHost(run: Verified['run'], { starter, goTo }: VerdictContext): OutcomeHost {
  return {
    shorten: shortened,
    prose,
    place(place) {
      const mistake = mistakeAt(place, '');
      return button(`${mistake.path}:${mistake.line}`, () => goTo(mistake), { class: 'work-link' });
    },
    hints(check) {
      // A hint that fits this mistake is shown. The others take a click each.
      const fits = firstHintOf(check) !== undefined;
      const [first, second] = fits ? check.hints : (starter.hints[subjectOf(check)] ?? check.hints);
      const both = element('div', {}, prose(first), folded('Another hint', prose(second)));
      return fits ? both : folded('Show a hint', both);
    },
    timeline: (check, timeline) => [
      element(
        'div',
        { class: 'work-timeline recorded-run ui-parts', tabindex: 0 },
        timelineView(timeline).list,
      ),
      run && replay('See it step by step', check, run),
    ],
    showsPromise: false,
  };
}

/** What the landing page says once its function is right. @param show runs the page's cluster with the reader's code */
export function sampleView({ results }: VerifyResult, show: () => void): HTMLElement {
  const watch = button('Watch it elect a leader', show, { class: 'work-main' });
  return element('div', {}, worksView(results), element('p', {}, watch), nextChapter());
}

export function nextChapter(): HTMLElement {
  const link = element('a', { href: path_to_root + SITE.firstChapter }, 'chapter 1');
  return element('p', {}, 'That rule is from session 8. The course begins with ', link, '.');
}

/** Says that these functions are right. */
export function worksView(functions: readonly CheckResult[]): HTMLElement {
  return headline('pass', words.worksWords(functions));
}

/** What a function's bug does to a cluster. */
export function impactView(impact: FoundImpact | NoImpact): HTMLElement {
  if (typeof impact === 'string') {
    const why = impact === 'not-found' ? words.NO_IMPACT_FOUND : words.NO_IMPACT_SEARCH;
    return element('div', { class: 'work-impact' }, element('p', {}, why));
  }
  const { sentence, check, run } = impact;
  const said = element('p', {}, ...impactSentence(sentence));
  return element('div', { class: 'work-impact' }, said, replay('See what your bug does', check, run));
}

/** An `Impact`'s sentence, after its title. */
export function impactSentence(sentence: string): (Node | string)[] {
  return [element('b', {}, words.TITLES.impact), ' ', prose(`${sentence}.`)];
}

/** The line that a result points at, if any. */
export function mistakeIn({ results }: VerifyResult): Mistake | undefined {
  const { outcome, promise = '' } = firstToExplain(results) ?? {};
  switch (outcome?.kind) {
    case 'not-started': {
      const error = outcome.nodes[0]?.error;
      return error?.place && mistakeAt(`${error.place.file}:${error.place.line}`, error.message);
    }
    case 'wrong-function':
      return mistakeAt(outcome.blame.place, words.outcomeWords(outcome).join('\n'));
    case 'broken':
      return outcome.blame && mistakeAt(outcome.blame.place, promise);
    default:
      return undefined;
  }
}

function mistakeAt(place: string, message: string): Mistake {
  const [path = '', line = 1] = shortened(place).split(':');
  return { path, line: Number(line), message };
}

function passed(result: VerifyResult, { survived, live }: Starter): Part[] {
  return [
    headline('pass', `${words.keptTitle(result)}.`),
    list('What your nodes survived', words.survivedFacts(result.results, survived)),
    list('Not judged', words.notJudgedWords(notJudgedIn(result))),
    list('What only real nodes can show', live),
    element('p', {}, `${words.missingPhaseWords(result)} You can do that on your computer, now or later.`),
  ];
}

function unjudged(result: VerifyResult): Part[] {
  const { title, open, steps } = words.unjudgedWords(result);
  return [headline('open', title), list('Not judged', words.notJudgedWords(open)), list('Next', steps)];
}

/** The run of a failed check, which readers can step through. */
function replay(summary: string, check: CheckResult, events: FoundImpact['run']): HTMLElement {
  const figure = element('div');
  const details = folded(summary, figure);
  const show = async () => {
    const { Replay } = await import('../panel/replay.ts');
    const view = new Replay({ check, events });
    view.body.className = 'recorded-run ui-parts';
    figure.replaceChildren(view.body);
    view.start();
  };
  details.ontoggle = () => details.open && show().catch(({ message }) => figure.replaceChildren(message));
  return details;
}

function list(title: string, texts: readonly string[]): Part {
  return rows([
    [title, texts.length > 0 && element('ul', {}, ...texts.map((text) => element('li', {}, prose(text))))],
  ]);
}

function prose(text: string): HTMLElement {
  return withCode(forPage(shortened(text)));
}

/** The judge's advice is written for someone who has a terminal. */
function forPage(text: string): string {
  const said = withNpx(text);
  const hasCommand = /\b(npx|npm|pip)\b/.test(said);
  return hasCommand ? `${said} (You can verify here. For other commands, continue on your computer.)` : said;
}

const shortened = (text: string) => text.replaceAll(`${COURSE}/`, '');
