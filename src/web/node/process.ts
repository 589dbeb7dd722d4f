/** Node's order of events, in a worker. Without it, the same seed would give another run than in the CLI. */
import { EventEmitter } from 'events/events.js';
import { nextTask } from './next-task.ts';

type Callback = (...args: any[]) => void;

const ticks: Callback[] = [];
const immediates: Callback[] = [];
const scheduleStep = nextTask(step);
let isScheduled = false;

/** How many immediates have begun. */
export let immediateCount = 0;

export const process = Object.assign(new EventEmitter(), {
  env: { WS_NO_BUFFER_UTIL: '1' },
  execPath: 'node',
  versions: {},
  cwd: () => '/',
  nextTick: (run: Callback, ...args: unknown[]) => enqueue(ticks, () => run(...args)),
});

export const setImmediate = (run: Callback) => enqueue(immediates, run);

function enqueue(queue: Callback[], run: Callback): void {
  queue.push(run);
  schedule();
}

function schedule(): void {
  if (!isScheduled) scheduleStep();
  isScheduled = true;
}

// A browser finishes all promises after each task. If they add ticks, those come before the next immediate.
function step(): void {
  if (ticks.length === 0) {
    immediateCount++;
    ticks.push(immediates.shift()!);
  }
  try {
    while (ticks.length > 0) ticks.shift()!();
  } finally {
    isScheduled = false;
    if (ticks.length + immediates.length > 0) schedule();
  }
}

addEventListener(
  'error',
  (event) => process.emit('uncaughtException', event.error) && event.preventDefault(),
);
addEventListener(
  'unhandledrejection',
  (event) => process.emit('unhandledRejection', event.reason) && event.preventDefault(),
);
