import type { ClusterEvent, FaultView } from '../../observe/model/events.ts';
import { decisiveStep, messageParts, placeOfRun, stepsOf } from '../../observe/model/replay.ts';
import { clusterAtStep } from '../../observe/model/replayed-cluster.ts';
import { violationsIn } from '../../observe/model/violations.ts';
import type { BrokenProperty } from '../../verify/outcome.ts';
import type { TimelineRow } from '../../verify/report/timeline.ts';
import type { CheckResult } from '../../verify/result.ts';
import type { Context } from '../context.ts';
import { cut } from '../output/cut.ts';
import { inline } from '../output/inline.ts';
import { wrap } from '../output/paragraph.ts';
import { TALL } from '../output/rows.ts';
import { isCrucial, renderHead, renderRows } from '../output/timeline.ts';
import { spaced } from '../verify/broken-property.ts';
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
  /** The step at which the property broke, if the check has named one. */
  readonly #decisive: number | undefined;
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
    this.#step = this.#verdictStep;
  }

  /** The step from which the failure is known. */
  get #verdictStep(): number {
    return this.#decisive ?? this.#steps.length - 1;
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
    else if (key === 'x') this.#go(this.#decisive ?? this.#step);
    return false;
  }

  #go(step: number): void {
    this.#step = Math.max(0, Math.min(step, this.#steps.length - 1));
    this.#scrolled = 0;
  }

  #frame(size: Size): string[] {
    const { width } = size;
    const { paint } = this.#context;
    const where = `${placeOfRun(this.#events)} · step ${this.#step + 1} of ${this.#steps.length}`;
    const withRun = `${where} · run ${this.#run}`;
    const head = [
      paint.red.bold(cut(`✖ ${inline(this.#check.property)}`, width)),
      paint.dim(withRun.length <= width ? withRun : cut(where, width)),
    ];
    const rest = { width, height: size.height - head.length };
    return [...head, ...(this.#isOpen ? this.#message(rest) : this.#situation(rest, size.height < TALL))];
  }

  /** The nodes and the timeline at the current step. @param isLow whether there's only room for the timeline */
  #situation({ width, height }: Size, isLow: boolean): string[] {
    const { paint } = this.#context;
    const { model, tableAge } = clusterAtStep(
      this.#events,
      this.#steps,
      this.#step,
      this.#check.outcome.timeline.played,
    );
    const nodes = [
      ...nodeLines(
        model,
        { width, paint },
        (at) => `${Math.round(at - this.#check.outcome.timeline.began)} ms`,
      ),
      paint.yellow(cut(this.#faultWords(model.faults), width)),
      ...(model.view ? systemLines(model.view, violationsIn(model), width) : []).slice(
        0,
        Math.floor(height / 4),
      ),
      ...(tableAge ? [paint.dim(cut(tableAge, width))] : []),
    ];
    const toDecisive = this.#decisive === undefined ? '' : '  x where it broke';
    const foot = [
      ...this.#caption(width, isLow),
      paint.dim(cut(`→ next  ← previous  q quit  Enter whole message${toDecisive}  Home first`, width)),
    ];
    const head = isLow ? [] : nodes.slice(0, height - foot.length - LEAST_TIMELINE);
    const room = height - head.length - foot.length;
    return [...head, ...this.#timeline(width, room), ...foot];
  }

  /** The faults in force, or else the last ones before the current step, whose rows might be off the screen. */
  #faultWords(inForce: readonly FaultView[]): string {
    if (inForce.length > 0) return inForce.map(({ what }) => `⚡ ${what}`).join('  ');
    const { began } = this.#check.outcome.timeline;
    const past = this.#steps.slice(0, this.#step + 1).filter(({ kind }) => kind === 'fault');
    const words = past.slice(-2).map(({ at, label }) => `${label} at ${Math.round(at - began)} ms`);
    return words.length > 0 ? `Last faults: ${words.join(', ')}` : '';
  }

  /** Once the property is broken, what was expected and seen. */
  #caption(width: number, isLow: boolean): string[] {
    const { expected, seen } = this.#check.outcome;
    const twoLines = (text: string) => {
      const [first = '', ...rest] = wrapped(text, width);
      return [first, cut(rest.join(' '), width)];
    };
    const isBroken = this.#step >= this.#verdictStep;
    const texts = isBroken ? [`Expected: ${spaced(expected)}`, `Seen: ${spaced(seen)}`] : ['', ''];
    return texts.flatMap((text) => (isLow ? cut(text, width) : twoLines(text)));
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
    const recorded = this.#check.outcome.timeline;
    // The head stays while the rows scroll, so its count of earlier events would become wrong.
    const steps = this.#steps.with(0, { ...this.#steps[0]!, skipped: recorded.earlier });
    const timeline = { ...recorded, rows: steps, earlier: 0 };
    const head = renderHead(timeline, paint, width - 2).map((line) => `  ${line}`);
    const current = steps[this.#step];
    const isWhole = (row: TimelineRow) => row === current || isCrucial(row);
    const rows = renderRows(timeline, paint, width - 2, isWhole).map((lines, step) =>
      lines
        .flatMap((line) => (this.#steps[step]!.kind === 'print' ? wrapped(line, width - 2) : line))
        .map((line, index) => (step === this.#step && index === 0 ? '▸ ' : '  ') + line)
        .map((line) => (step > this.#step ? paint.dim(line) : line)),
    );
    const height = Math.max(1, room - head.length);
    const start = rows.slice(0, this.#step).flat().length;
    // What led to a step matters more than what follows, which gets one line.
    const end = Math.min(start + rows[this.#step]!.length + 1, rows.flat().length);
    const from = Math.max(0, Math.min(start, end - height));
    const shown = rows.flat().slice(from, from + height);
    return [...head, ...shown, ...Array.from({ length: height - shown.length }, () => '')];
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
