/** Says in words what goes wrong with the reader's code in a figure. */
import { currentPlaces } from '../../simulator/node/stack-traces.ts';
import type { SimulatedProcess } from '../../simulator/world/process.ts';
import type { Place, World } from '../../simulator/world/world.ts';
import { findError } from '../../stack/startup/printed-error.ts';
import { NOT_IMPLEMENTED } from '../../verify/report/not-implemented.ts';
import { COURSE } from '../judge/protocol.ts';

/** What the worker tells the page. After a fatal one, the page ends the worker. */
export interface Problem {
  problem: string;
  isFatal: boolean;
}

/** How many characters a node can print in a virtual second. */
const MAX_OUTPUT = 500_000;

/** How many events a run can have for each virtual second that it has begun. */
const MAX_EVENTS = 30_000;

const MAX_MESSAGE_CHARS = 400;

/** What nodes have printed since the last poll. */
const printed = new Map<SimulatedProcess, string[]>();

/** Later errors are usually the result of the first. */
let hasReported = false;

const at = (place?: Place) => (place ? ` at ${place.file.replace(`${COURSE}/`, '')}:${place.line}` : '');

/** Ends the run. It waits for the page to do that, because the reader's code could catch an error. */
export function stop(problem: string): never {
  postMessage({ problem, isFatal: true } satisfies Problem);
  for (;;);
}

export function stopLoop(place: Place | undefined): never {
  stop(`The loop${at(place)} doesn't end, so its node can't do anything else.`);
}

/** Keeps a node's output for `reportProblems`, and stops a flood. */
export function watchOutput(node: SimulatedProcess): void {
  const print = node.print.bind(node);
  const lines = () => {
    const known = printed.get(node) ?? [];
    printed.set(node, known);
    return known;
  };
  let since = 0;
  let size = 0;
  node.onEnd(lines);
  node.print = (text) => {
    if (node.scheduler.now > since + 1_000) {
      since = node.scheduler.now;
      size = 0;
    }
    size += text.length + 1;
    if (size > MAX_OUTPUT)
      stop(
        `${node.name} prints more than this figure can take${at(currentPlaces()[0])}. Does it print in a loop?`,
      );
    lines().push(text);
    print(text);
  };
}

/** Tells the page what has gone wrong since the last call, if anything has. */
export function reportProblems({ unsimulated, scheduler }: World): void {
  if (unsimulated) {
    const { node, what, place } = unsimulated;
    stop(`${node} uses ${what}${at(place)}. This figure can't simulate that, but live nodes can run it.`);
  }
  if (scheduler.count > MAX_EVENTS * (1 + scheduler.now / 1_000))
    stop(
      'Your nodes have more messages and timers than this figure can take. Does something repeat without a pause?',
    );
  for (const [{ name, exit }, lines] of hasReported ? [] : printed) {
    const hasQuit = typeof exit?.exitCode === 'number';
    const problem =
      errorIn(lines.join('\n'), `${name} ${hasQuit ? 'crashed' : 'ran into an error'}`) ??
      (hasQuit && `${name} exited with code ${exit.exitCode}.`);
    if (!problem) continue;
    postMessage({ problem, isFatal: false } satisfies Problem);
    hasReported = true;
    break;
  }
  printed.clear();
}

/** The first error in some output, as a sentence. @param what how it begins: `node1 crashed` */
export function errorIn(output: string, what: string): string | undefined {
  const error = findError(output.split('\n'), (path) => path.startsWith(COURSE));
  if (NOT_IMPLEMENTED.test(error?.message ?? output))
    return `The nodes need a function that you haven't written yet${at(error?.place)}. Write it, and run your code again.`;
  if (!error) return undefined;
  // See python/simulation/node.py.
  if (error.name === 'EndlessLoop') stopLoop(error.place);
  const message = error.message.replaceAll(`${COURSE}/`, '').slice(0, MAX_MESSAGE_CHARS);
  return `${what}${at(error.place)}. ${error.name}: ${message}`;
}
