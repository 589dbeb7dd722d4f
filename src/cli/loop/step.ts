import { formatTrack } from '../../course/workspace/track.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import { keysOf, openPage } from './keys.ts';
import {
  beginDueRun,
  onPlanned,
  onResult,
  onRunEnded,
  requestRun,
  resumeSearch,
  showRunEvent,
} from './runs.ts';
import { type Effect, emptyView, type LoopEvent, type LoopState } from './state.ts';

/**
 * The loop's state machine. Like the Raft core that learners write, it has no clock, files, or terminal: it updates
 * `state` in place, and returns the effects for `loop.ts` to carry out.
 */
export function step(state: LoopState, event: LoopEvent): Effect[] {
  const { view } = state;
  switch (event.type) {
    case 'shown':
      state.hasTerminal = true;
      view.page = undefined;
      return state.due ? beginDueRun(state) : resumeSearch(view);
    case 'key':
      return (
        keysOf(state)
          .find(({ name }) => name === event.name)
          ?.press() ?? []
      );
    case 'resized':
      return view.page ? [{ type: 'load-page', content: view.page.content }] : [];
    case 'compose-saved':
      // A run would start nodes on the ports that the learner's `docker compose up` is about to use.
      return view.activity?.deployment ? [] : step(state, { ...event, type: 'saved' });
    case 'saved':
      return requestRun(
        state,
        'saved',
        `${event.names.length === 1 ? event.names[0] : 'Your files'} changed.`,
      );
    case 'progress-changed':
      // After an error, run again, because it might have been a merge conflict in the progress file.
      return [{ type: 'read-session' }, ...(view.error ? requestRun(state, 'arrived') : [])];
    case 'session-read':
      return onSessionRead(state, event.target);
    case 'nodes-changed':
      return state.run.phase === 'idle' ? [{ type: 'read-code' }, ...reloadActivity(state)] : [];
    case 'code-read':
      state.code = event.code;
      state.violations = event.violations ?? [];
      return [];
    case 'polling':
      state.lastingNotes.push(`Your files are polled instead of watched: ${event.why}.`);
      return [];
    case 'planned':
      return onPlanned(state, event.snapshot);
    case 'run-event':
      showRunEvent(state, event.event);
      return [];
    case 'result':
      return onResult(state, event.delivered);
    case 'run-ended':
      return onRunEnded(state, event.result);
    case 'type-errors':
      // The search for the bug's impact shares this object, and records it when it ends.
      if (view.judged) view.judged.result.typeErrors = event.errors;
      return [];
    case 'impact':
      // While the search goes on, each report adds to the earlier ones.
      view.impact = event.search.state === 'searching' ? { ...view.impact, ...event.search } : event.search;
      return [];
    case 'activity-loaded':
      if (!view.judged?.result.passed) return [];
      if (view.activity && view.activity.at !== event.activity.at) view.hasMovedOn = true;
      view.activity = event.activity;
      view.busy = undefined;
      if (!event.activity.deployment || event.activity.deployment === 'done') return [];
      return [{ type: 'poll-activity', stepsBack: event.activity.stepsBack }];
    case 'hint-taken':
      return view.page?.content.name === 'hint' ? openPage(state, { name: 'hint', hint: event.hint }) : [];
    case 'incident-hints-taken': {
      const open = view.page?.content;
      const isWaiting = open?.name === 'incident' && open.about === 'hints';
      return isWaiting ? openPage(state, { ...open, hints: event.hints }) : [];
    }
    case 'page-loaded':
      if (view.page?.content === event.content) view.page.lines = event.lines;
      return [];
    case 'book-found':
      view.hasOpenedBrowser = true;
      view.page = undefined;
      view.link = `If your browser doesn't open: ${event.url}`;
      return [{ type: 'open-browser', url: event.url }];
    case 'book-not-served':
      return openPage(state, { name: 'read', place: event.place });
    case 'error':
      view.error = event.error;
      view.page = undefined;
      if (state.run.phase === 'idle') view.busy = undefined;
      return [];
  }
}

function reloadActivity({ view: { activity, stepsBack = 0 } }: LoopState): Effect[] {
  return activity ? [{ type: 'load-activity', stepsBack }] : [];
}

/** Handles changes that other commands made to the learner's progress, such as starting another session. */
function onSessionRead(state: LoopState, target: SessionTarget): Effect[] {
  const isSame =
    target.lesson.number === state.target.lesson.number && formatTrack(target) === formatTrack(state.target);
  if (isSame) return reloadActivity(state);
  state.target = target;
  state.isExtending = false;
  state.view = emptyView();
  return requestRun(state, 'arrived');
}
