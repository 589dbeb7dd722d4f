/** The part of `step` that decides which keys apply, and what they do. */

import { replayAddress } from '../../book/server/served-book.ts';
import { FINALE } from '../../course/incidents/incidents.ts';
import { incidentOf } from '../../course/workspace/track.ts';
import { stepsOf } from '../../observe/model/replay.ts';
import { causeOf } from '../../verify/outcome.ts';
import { type CheckResult, firstToExplain, printsToShow, readingOf, subjectOf } from '../../verify/result.ts';
import { hasOurVersion } from '../commands/hint.ts';
import type { IncidentDocument } from '../on-call/documents.ts';
import { isShortened } from '../on-call/played-lines.ts';
import type { Activity } from './after-pass.ts';
import { requestRun, searchForImpact } from './runs.ts';
import type { Effect, Foreground, Judged, LoopState, PageContent } from './state.ts';

export interface Key {
  name: string;
  /** Its label on the screen. */
  does: string;
  press(): Effect[];
}

/** The keys that apply right now, in the order in which they're shown. */
export function keysOf(state: LoopState): Key[] {
  if (state.target.track.kind === 'on-call') return onCallKeys(state);
  const { view } = state;
  const { judged, page } = view;
  const check = judged && firstToExplain(judged.result.results);
  const keys = page ? [{ name: 'b', does: 'back', press: () => closePage(state) }] : activityKeys(state);
  if (check) keys.push(...hintKeys(state, check));
  if (state.isExtending && !page && !view.activity)
    keys.push({ name: '←', does: 'leave the task', press: () => switchExtension(state, false) });
  const task = check && judged.snapshot.plan.functions.find(({ id }) => id === subjectOf(check));
  if (task && !page)
    keys.push({ name: 't', does: 'types', press: () => openPage(state, { name: 'types', of: task }) });
  if (page?.content.name !== 'read') keys.push(readKey(state, check));
  if (judged && !page) keys.push(...verdictKeys(state, judged, check));
  const stepThrough = page?.content.name === 'impact' && replayOfImpact(state);
  if (stepThrough) keys.push({ name: 's', does: 'watch', press: stepThrough });
  if (page?.content.name !== 'list') {
    keys.push({ name: 'l', does: 'list', press: () => openPage(state, { name: 'list' }) });
  } else if (state.hasMenus) {
    keys.push({ name: 'o', does: 'other session', press: () => handOver(state, { name: 'choose-session' }) });
  }
  keys.push({
    name: 'c',
    does: judged?.isResumed ? 'check from stage 1' : 'check',
    press: () => requestRun(state, 'asked'),
  });
  keys.push({ name: 'q', does: 'quit', press: () => [{ type: 'leave', to: 'quit' }] });
  return keys;
}

/** Opens a page before its lines are loaded, so that the next key already applies to it. */
export function openPage({ view }: LoopState, content: PageContent): Effect[] {
  view.page = { content, lines: [] };
  return [{ type: 'load-page', content }];
}

/** The keys in an incident's folder. Those for the ticket and the evidence are available on every screen. */
function onCallKeys(state: LoopState): Key[] {
  const { view } = state;
  const { judged, page } = view;
  const open = page?.content.name === 'incident' ? page.content : undefined;
  const keys: Key[] = [];
  const add = (name: string, does: string, document: IncidentDocument) => {
    if (document.about === open?.about) return;
    keys.push({ name, does, press: () => openPage(state, { name: 'incident', ...document }) });
  };
  const phase = judged?.result.incident?.phase;
  // The ticket is the first screen, so a learner who is still writing a scenario may have nothing to go back to.
  const behindPage = phase === 'fix' || phase === 'solved' ? 'back' : 'your scenario';
  if (page) keys.push({ name: 'b', does: behindPage, press: () => closePage(state) });
  if (judged?.result.passed) {
    add('a', 'our answer', { about: 'answer' });
    if (incidentOf(state.target.track) === FINALE) add('e', 'the end', { about: 'ending' });
  }
  add('i', 'the incident', { about: 'ticket' });
  add('n', 'last night', { about: 'last-night' });
  add('w', 'what changed', { about: 'changes' });
  if (!judged?.result.passed) {
    add('l', 'list of steps', { about: 'steps' });
    const takeHints = (wanted: 'seen' | 'next') => (): Effect[] => [
      ...openPage(state, { name: 'incident', about: 'hints' }),
      { type: 'take-incident-hints', wanted },
    ];
    if (open?.about !== 'hints') keys.push({ name: 'h', does: 'hint', press: takeHints('seen') });
    else if (open.hints?.hasMore) keys.push({ name: 'h', does: 'next hint', press: takeHints('next') });
    else if (open.hints) add('g', 'give up', { about: 'answer' });
    if (judged && !page) keys.push(...incidentVerdictKeys(state, judged));
  }
  return [...keys, { name: 'q', does: 'quit', press: () => [{ type: 'leave', to: 'quit' }] }];
}

/** The verdict's keys, without `m` (more) if the screen already shows the scenario's steps and whole responses. */
function incidentVerdictKeys(state: LoopState, judged: Judged): Key[] {
  const { incident, results } = judged.result;
  const keys = verdictKeys(state, judged, firstToExplain(results));
  const hasMore = !incident?.text || isShortened(incident.played);
  return hasMore ? keys : keys.filter(({ name }) => name !== 'm');
}

function closePage({ view }: LoopState): Effect[] {
  view.page = undefined;
  return [];
}

function activityKeys(state: LoopState): Key[] {
  const { activity } = state.view;
  const keys: Key[] = [];
  if (activity?.enter) {
    keys.push({
      name: 'Enter',
      does: activity.enter.label,
      press: () => handOver(state, { name: 'activity', activity }),
    });
  }
  if (activity?.extension === 'open')
    keys.push({ name: 'Enter', does: 'begin', press: () => switchExtension(state, true) });
  if (activity?.skip) {
    const { skip, stepsBack } = activity;
    const does = activity.deployment === 'done' || activity.extension === 'done' ? 'next step' : 'skip';
    const press = (): Effect[] => [
      { type: 'skip-activity', skip },
      leaveActivity(state, activity, Math.max(0, stepsBack - 1)),
    ];
    keys.push({ name: '→', does, press });
  }
  if (activity && activity.at > 0) {
    const press = () => [leaveActivity(state, activity, activity.stepsBack + 1)];
    keys.push({ name: '←', does: 'previous step', press });
  }
  return keys;
}

function switchExtension(state: LoopState, isExtending: boolean): Effect[] {
  state.isExtending = isExtending;
  return requestRun(state, 'arrived');
}

/** Until the other step is loaded, this one stays on the screen, but Enter no longer takes it. */
function leaveActivity(
  { view }: LoopState,
  { enter: _, extension: __, ...left }: Activity,
  stepsBack: number,
): Effect {
  view.activity = left;
  view.stepsBack = stepsBack;
  return { type: 'load-activity', stepsBack };
}

/**
 * `h` shows a nudge, then where to look, and then the steps. Our solution has its own key, so that no one sees it by
 * accident.
 */
function hintKeys(state: LoopState, check: CheckResult): Key[] {
  const { kind } = causeOf(check.outcome);
  const content = state.view.page?.content;
  if (kind === 'not-started' || kind === 'inconclusive' || content?.name === 'solution') return [];
  const id = subjectOf(check);
  const takeHint = (): Effect[] => [...openPage(state, { name: 'hint' }), { type: 'take-hint', id }];
  if (content?.name !== 'hint') return [{ name: 'h', does: 'hint', press: takeHint }];
  const { hint } = content;
  if (!hint || hint.next === 'where') return [{ name: 'h', does: 'where to look', press: takeHint }];
  const keys: Key[] = hint.next ? [{ name: 'h', does: 'the steps', press: takeHint }] : [];
  if (hasOurVersion(hint.check))
    keys.push({ name: 'v', does: 'our version', press: () => openPage(state, { name: 'solution', hint }) });
  return keys;
}

/** Opens the book in the browser, and the second time, in the terminal. */
function readKey(state: LoopState, check: CheckResult | undefined): Key {
  const place = (check && readingOf(check)) ?? state.view.activity?.place ?? state.target.lesson.chapters[0];
  if (state.view.hasOpenedBrowser) {
    return { name: 'r', does: 'read here', press: () => openPage(state, { name: 'read', place }) };
  }
  return { name: 'r', does: 'read', press: () => [{ type: 'find-book', place }] };
}

function verdictKeys(state: LoopState, judged: Judged, check: CheckResult | undefined): Key[] {
  const { run, result } = judged;
  const keys: Key[] = [];
  if (state.view.impact) {
    const press = replayOfImpact(state) ?? (() => openImpact(state, judged));
    keys.push({ name: 's', does: 'watch', press });
  } else if (check?.outcome.kind === 'broken' && run && stepsOf(check).length > 0) {
    keys.push({ name: 's', does: 'watch', press: () => replay(state, run, check) });
  }
  if (check?.outcome.kind === 'wrong-function') {
    keys.push({
      name: 'd',
      does: 'debug',
      press: () => handOver(state, { name: 'debug', check: check.id, seed: result.seed }),
    });
  }
  if (check?.outcome.kind !== 'to-write' || printsToShow(result.results)) {
    keys.push({ name: 'm', does: 'more', press: () => openPage(state, { name: 'more', judged }) });
  }
  return keys;
}

/** Shows the search for a function's impact. From now on, it tries all runs. */
function openImpact(state: LoopState, { result }: Judged): Effect[] {
  const { view } = state;
  const open = openPage(state, { name: 'impact' });
  if (view.impact?.state !== 'trying-recorded' && view.impact?.state !== 'not-in-recorded') return open;
  view.impact = { state: 'searching' };
  return [...open, { type: 'cancel-search' }, ...searchForImpact(result, 'all')];
}

/** What replays a function's impact. Undefined until there's a run to replay. */
function replayOfImpact(state: LoopState): Key['press'] | undefined {
  const { impact } = state.view;
  if (impact?.state !== 'found') return undefined;
  const { run, check } = impact;
  return run && stepsOf(check).length > 0 ? () => replay(state, run, check) : undefined;
}

function replay(state: LoopState, run: string, check: CheckResult): Effect[] {
  const book = state.view.judged?.book;
  if (book) state.view.link = `To watch it beside the chapter: ${replayAddress(book, run, check)}`;
  return handOver(state, { name: 'replay', run, check: check.id });
}

function handOver(state: LoopState, to: Foreground): Effect[] {
  state.hasTerminal = false;
  // A run without a verdict would keep holding the folder's lock, so cancel it, and run it again afterward.
  const postponed = state.view.judged ? [] : requestRun(state, 'asked');
  // The search would slow down a debugger's start, so it starts over, too.
  const search = state.view.impact?.state;
  if (search === 'searching' || search === 'trying-recorded') postponed.push({ type: 'cancel-search' });
  return [...postponed, { type: 'leave', to }];
}
