/** Turns the loop's state into what the terminal shows. */

import { FINALE } from '../../course/incidents/incidents.ts';
import { titleOf } from '../../course/workspace/track.ts';
import { NO_DAMAGE_FOUND, NO_DAMAGE_SEARCH, TITLES } from '../../verify/report/wording.ts';
import { firstToExplain, subjectOf } from '../../verify/result.ts';
import type { Context } from '../context.ts';
import { renderError } from '../output/error.ts';
import { inline } from '../output/inline.ts';
import { paragraph } from '../output/paragraph.ts';
import { stacked } from '../output/rows.ts';
import { keysOf } from './keys.ts';
import { goodNews, verdictLines } from './pages.ts';
import type { DamageSearch, Judged, LoopState } from './state.ts';
import type { Frame } from './terminal.ts';

/** The damage has its room from the start, so that the verdict doesn't change when it's found. */
const DAMAGE_LINES = 3;

export function frameOf(state: LoopState, context: Context): Frame {
  const { judged, activity, page, error, busy } = state.view;
  const place = [
    state.target.track.incident === FINALE ? 'Finale' : `Session ${state.target.lesson.number}`,
    judged && placeOf(judged),
    activity?.place,
  ];
  const first = judged && firstToExplain(judged.result.results);
  const endsWithVerdict = first?.outcome.kind === (first?.stage ? 'to-build' : 'broken');
  const title = state.target.track.incident ? 'On call' : titleOf(state.target);
  return {
    title: `${place.filter(Boolean).join(', ')} · ${title}`,
    body: (room) => bodyOf(state, room, context),
    fromEnd: !page && Boolean(error || activity || endsWithVerdict),
    busy,
    keys: keysOf(state).map(({ name, does }) => [name, does]),
  };
}

function bodyOf({ view, lastingNotes, options }: LoopState, room: number, context: Context): string[] {
  const { paint, width, cwd, verbose } = context;
  const { news, judged, error, damage, activity, page, notes, link } = view;
  const text = (sentence: string) => paragraph('', sentence, width);
  const story = damage ? [text(damageWords(damage, context))] : [];
  if (page) return page.content.name === 'damage' ? story : page.lines;
  const top = judged
    ? verdictLines(judged, options, room - (damage ? DAMAGE_LINES : 0), context)
    : news.map((each) => (each.isGood ? goodNews(each.text, context) : each.text));
  return stacked(
    top,
    story,
    activity ? [paint.bold(activity.title), ...activity.lines(context)] : [],
    ...[...new Set([...lastingNotes, ...notes])].map((note) => [paint.yellow(text(note))]),
    link ? [text(link)] : [],
    error ? [renderError(error, { paint, width, cwd, verbose, json: false })] : [],
  );
}

function damageWords(damage: DamageSearch, { paint, isTTY }: Context): string {
  switch (damage.state) {
    case 'searching': {
      // Where lines can only be appended, every number would take a line of its own.
      const { progress } = damage;
      const count = progress && isTTY ? `: run ${progress.run} of at most ${progress.of}` : '';
      return paint.dim(`Looking for a cluster that this bug breaks${count} ...`);
    }
    case 'found':
      return `${paint.bold(TITLES.damage)} ${inline(damage.sentence, paint)}.`;
    case 'nothing-found':
      return NO_DAMAGE_FOUND;
    case 'impossible':
      return NO_DAMAGE_SEARCH;
  }
}

/** `function 2 of 4`, `check 5 of 19`, `stage 4 of 21`, or `passed`. Undefined if it's none of these. */
function placeOf({ result, snapshot }: Judged): string | undefined {
  if (result.incident)
    return { reproduce: 'reproduce it', narrow: 'narrow it down', fix: 'fix it', solved: 'the postmortem' }[
      result.incident.phase
    ];
  if (result.passed) return 'passed';
  const first = firstToExplain(result.results);
  if (!first || first.outcome.kind === 'not-started') return undefined;
  if (first.stage) return `stage ${first.stage.number} of ${first.stage.of}`;
  const among = (what: string, all: readonly { id: string }[]) => {
    const index = all.findIndex(({ id }) => id === subjectOf(first));
    return index < 0 ? undefined : `${what} ${index + 1} of ${all.length}`;
  };
  return among('function', snapshot.ownFunctions) ?? among('check', snapshot.plan.checks);
}
