import type { Action } from '../../observe/playback/playthrough.ts';
import { MAX_WAIT_MS } from '../../scenario/scenario.ts';
import { actionWords } from './action-words.ts';
import type { FigureSetup } from './figure-setup.ts';

/** A longer pause is time that the reader has spent thinking, because no node waits that long, ms. */
const LONGEST_PAUSE_MS = 10_000;

/** What the reader has done up to a moment, as a scenario for the terminal. Long pauses are shortened until it fits. */
export function scenarioOf(setup: FigureSetup, run: { actions: readonly Action[]; now: number }): string {
  const own = run.actions.filter((action) => !setup.actions.includes(action) && action.at <= run.now);
  const moments = [setup.begin, ...own.map(({ at }) => at)];
  const lastPause = Math.ceil((run.now - moments.at(-1)!) / 1_000) * 1_000;
  const pauses = shortened([...own.map(({ at }, index) => at - moments[index]!), lastPause]);
  // Only people in a chat see anything while time passes, and only during a `wait`.
  const isChat = Object.keys(setup.people).length > 0;
  const lines: string[] = [];
  let at = 0;
  for (const [index, action] of own.entries()) {
    at += pauses[index]!;
    lines.push(actionWords({ ...action, at }));
    const seconds = Math.floor(pauses[index + 1]! / 1_000);
    if (isChat && seconds > 0) lines.push(`wait ${seconds}s`);
  }
  return lines.join('\n');
}

function shortened(pauses: readonly number[], longest = LONGEST_PAUSE_MS): number[] {
  const capped = pauses.map((ms) => Math.min(ms, longest));
  const total = capped.reduce((sum, ms) => sum + ms);
  return total <= MAX_WAIT_MS ? capped : shortened(pauses, longest - 100);
}
