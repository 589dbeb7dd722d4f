import type { ClusterEvent } from '../../observe/model/events.ts';
import { decisiveStep, messageParts, placeOfRun, stepsOf } from '../../observe/model/replay.ts';
import { clusterAtStep } from '../../observe/model/replayed-cluster.ts';
import type { BrokenProperty } from '../../verify/outcome.ts';
import type { TimelineRow } from '../../verify/report/timeline.ts';
import type { CheckResult } from '../../verify/result.ts';
import type { Context } from '../context.ts';
import { cut } from '../output/cut.ts';
import { inline } from '../output/inline.ts';
import { wrap } from '../output/paragraph.ts';
import { TALL } from '../output/rows.ts';
import { renderTimeline } from '../output/timeline.ts';
import { nodeLines } from './frame.ts';
import { Screen, type Size } from './screen.ts';
import { systemLines } from './system-lines.ts';

/** The timeline gets at least this many lines, including the participants' names. */
const LEAST_TIMELINE = 3;

type FailedCheck = CheckResult & { outcome: BrokenProperty };

/** Steps through the timeline of a failed check, and shows the nodes as they were at each step. */
export class ReplayScreen {
  readonly #run: string;
  readonly #check: FailedCheck;
  readonly #events: readonly ClusterEvent[];
  readonly #context: Context;
  readonly #steps: TimelineRow[];
  /** The step at which the property broke. */
  readonly #decisive: number;
  #step: number;
  /**
   * Whether the current step's whole message is shown, and how many of its lines have been scrolled off the
   * top.
   */
  #isOpen = false;
  #scrolled = 0;

  constructor(run: string, check: FailedCheck, events: readonly ClusterEvent[], context: Context) {
    this.#run = run;
    this.#check = check;
    this.#events = events;
    this.#context = context;
    this.#steps = stepsOf(check);
    this.#decisive = decisiveStep(this.#steps);
    this.#step = this.#decisive;
  }

  /** Ends when the learner presses a key to quit, or Ctrl-C. */
  run(): Promise<void> {
    return new Screen(this.#context, (size) => this.#frame(size)).run((key) => this.#press(key));
  }

  /** @returns true to quit */
  #press(key: string): boolean {
    if (key === 'q' || key === 'b' || (key === 'escape' && !this.#isOpen)) return true;
    if (key === 'return' || key === 'escape') this.#isOpen = !this.#isOpen;
    else if (this.#isOpen && key === 'down') this.#scrolled += 1;
    else if (this.#isOpen && key === 'up') this.#scrolled -= 1;
    else if (['right', 'down', 'space'].includes(key)) this.#go(this.#step + 1);
    else if (['left', 'up'].includes(key)) this.#go(this.#step - 1);
    else if (key === 'home') this.#go(0);
    else if (key === 'end') this.#go(this.#steps.length - 1);
    else if (key === 'x') this.#go(this.#decisive);
    return false;
  }

  #go(step: number): void {
    this.#step = Math.max(0, Math.min(step, this.#steps.length - 1));
    this.#scrolled = 0;
  }

  #frame(size: Size): string[] {
    const { width } = size;
    const { paint } = this.#context;
    const where = `run ${this.#run} · ${placeOfRun(this.#events)}`;
    const head = [
      paint.red.bold(cut(`✖ ${inline(this.#check.property)}`, width)),
      paint.dim(cut(`${where} · step ${this.#step + 1} of ${this.#steps.length}`, width)),
      ...(size.height < TALL ? [] : ['']),
    ];
    const rest = { width, height: size.height - head.length };
    return [...head, ...(this.#isOpen ? this.#message(rest) : this.#situation(rest, size.height < TALL))];
  }

  /** The nodes and the timeline at the current step. @param isLow whether there's only room for the timeline */
  #situation({ width, height }: Size, isLow: boolean): string[] {
    const { paint } = this.#context;
    const { model, tableAge = '' } = clusterAtStep(
      this.#events,
      this.#steps,
      this.#step,
      this.#check.outcome.timeline.played,
    );
    const nodes = [
      ...nodeLines(model, { width, paint }),
      ...(model.view ? systemLines(model.view, width) : []).slice(0, Math.floor(height / 4)),
      paint.dim(cut(tableAge, width)),
    ];
    const foot = [
      ...this.#caption(width, isLow),
      paint.dim(cut('→ next  ← previous  q quit  Enter whole message  x where it broke  Home first', width)),
    ];
    const head = isLow ? [] : nodes.slice(0, height - foot.length - LEAST_TIMELINE);
    const room = height - head.length - foot.length;
    return [...head, ...this.#timeline(width, room), ...foot];
  }

  /** The current step's whole label, and once the property is broken, what was expected and seen. */
  #caption(width: number, isLow: boolean): string[] {
    const { expected, seen } = this.#check.outcome;
    const twoLines = (text: string) => {
      const [first = '', ...rest] = wrapped(text, width);
      return [first, cut(rest.join(' '), width)];
    };
    const isBroken = this.#step >= this.#decisive;
    const texts = isBroken ? [`Expected: ${expected}`, `Seen: ${seen}`] : ['', ''];
    return [this.#steps[this.#step]?.label ?? '', ...texts].flatMap((text) =>
      isLow ? cut(text, width) : twoLines(text),
    );
  }

  /** Everything in the current step's message. */
  #message({ width, height }: Size): string[] {
    const { paint } = this.#context;
    const { from, to, label, event } = this.#steps[this.#step]!;
    const lines = [
      paint.bold(cut([from, to].filter(Boolean).join(' → '), width)),
      ...(event.type === 'message'
        ? messageParts(event).flatMap(({ title, text }) => [paint.bold(title), ...wrapped(text, width)])
        : wrapped(label, width)),
    ];
    const room = height - 2;
    this.#scrolled = Math.max(0, Math.min(this.#scrolled, lines.length - room));
    const shown = lines.slice(this.#scrolled, this.#scrolled + room);
    const padding = Array.from({ length: room - shown.length }, () => '');
    const keys = 'Enter close  ↓ ↑ scroll  q quit  → next  ← previous';
    return [...shown, ...padding, '', paint.dim(cut(keys, width))];
  }

  /** The rows around the current step, which is marked. Later rows are dimmed. */
  #timeline(width: number, room: number): string[] {
    const { paint } = this.#context;
    const { timeline } = this.#check.outcome;
    const lines = renderTimeline(timeline, paint, width - 2);
    const headers = lines.length - timeline.rows.length;
    const shown = Math.max(1, room - headers);
    const before = Math.floor(shown * 0.75);
    const from = Math.max(0, Math.min(this.#step - before, timeline.rows.length - shown));
    const rows = lines.slice(headers + from, headers + from + shown).map((line, index) => {
      const mark = from + index === this.#step ? '▸ ' : '  ';
      return from + index > this.#step ? paint.dim(mark + line) : mark + line;
    });
    const padding = Array.from({ length: Math.max(0, shown - rows.length) }, () => '');
    return [...lines.slice(0, headers).map((line) => `  ${line}`), ...rows, ...padding];
  }
}

/** Wraps a text, and keeps the indentation of each line. */
function wrapped(text: string, width: number): string[] {
  return text.split('\n').flatMap((line) => {
    const indent = / */.exec(line)![0];
    const words = wrap(line.trimStart(), width - indent.length, { hard: true });
    return words.split('\n').map((part) => indent + part);
  });
}
