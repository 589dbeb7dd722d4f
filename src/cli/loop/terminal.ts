/** The loop's two ways to show a frame: on the whole screen, or as lines that are only ever appended. */
import { once } from 'node:events';
import { wrapAnsi } from 'fast-wrap-ansi';
import type { Context } from '../context.ts';
import { cut } from '../output/cut.ts';
import { paragraph, unbroken, wrap } from '../output/paragraph.ts';
import { FOLD, heightOf, TALL } from '../output/rows.ts';
import { readKeys } from '../top/keys.ts';
import { Screen, type Size } from '../top/screen.ts';

export interface Frame {
  title: string;
  /**
   * @param room how many lines fit; Infinity if there's no limit
   * @returns paragraphs, perhaps with a `FOLD` among them
   */
  body(room: number): string[];
  /** Whether to start scrolled to the end if the body doesn't fit. */
  fromEnd?: boolean;
  /** Lines about the rules that the live nodes have broken. They stay in view, below the body. */
  brokenRules?: string[];
  /** What dsc is doing right now. Undefined if it's waiting for the learner. */
  busy?: string | undefined;
  /** A sentence that stays in view, above the keys. */
  notice?: string | undefined;
  /** The sentence in its place while dsc is waiting for the learner. */
  waiting: string;
  /** Each key's name, and what it does. */
  keys: [string, string][];
}

export interface Terminal {
  /** Shows frames until Ctrl-C, an interruption, or a key for which `onKey` returns true. */
  run(onKey: (key: string) => boolean): Promise<void>;
  /** Has to be called when the frame has changed. */
  refresh(): void;
}

/** Marks a row that continues a line that's too long for the screen. */
const CONTINUED = '\0';

/** At least this many lines are left for what scrolls. */
const LEAST_SCROLLING = 2;

function keysLine({ keys }: Frame, { paint, width }: Context): string {
  const each = keys.map(([key, does]) => unbroken(`${paint.bold(key)} ${does}`));
  return paragraph('', each.join(`${unbroken(' ·')} `), width);
}

/** On a tall screen, it takes at least two lines, so that the body doesn't move when a long text follows a short one. */
function statusLines(
  { busy, notice, waiting }: Frame,
  { width, height }: Size,
  { paint }: Context,
): string[] {
  if (height < TALL && busy) return [paint.dim(cut(busy, width))];
  const status = notice ?? paint.dim(busy ?? waiting);
  const lines = wrap(status, width, { hard: true }).split('\n');
  return height < TALL || lines.length > 1 ? lines : ['', ...lines];
}

/** The screen's rows for these paragraphs. */
function rowsOf(paragraphs: readonly string[], width: number): string[] {
  const split = (line: string) => wrapAnsi(line, width, { hard: true, trim: false, wordWrap: false });
  const lines = paragraphs.flatMap((each) => each.replace(FOLD, '').split('\n'));
  return lines.flatMap((line) => split(line).replaceAll('\n', `\n${CONTINUED}`).split('\n'));
}

/** Joins long lines again, because a URL is clickable only if the terminal wraps it itself. */
function joined(rows: readonly string[]): string[] {
  if (rows.length === 0) return [];
  return rows.join('\n').replaceAll(`\n${CONTINUED}`, '').replace(CONTINUED, '').split('\n');
}

/** Cuts lines off the longest paragraphs until all fit, or each has one line. The last one, a hint, is cut last. */
function shortened(paragraphs: readonly string[], room: number, width: number): string[] {
  if (heightOf(paragraphs, width) <= room) return [...paragraphs];
  const all = paragraphs.filter((each) => each !== '').map((each) => each.split('\n'));
  while (heightOf(all.flat(), width) > room) {
    const longestFirst = all.slice(0, -1).sort((a, b) => b.length - a.length);
    const lines = [...longestFirst, ...all].find(({ length }) => length > 1);
    if (!lines) break;
    const [kept] = wrapAnsi(lines.at(-2)!, width - ' ...'.length, { trim: false }).split('\n');
    lines.splice(-2, 2, `${kept!.trimEnd()} ...`);
  }
  return all.flat();
}

/** Divides a body into the rows that stay in view, and those that scroll. If the first don't fit, all of them scroll. */
function divided(body: readonly string[], room: number, { width, height }: Size): [string[], string[]] {
  const fold = body.indexOf(FOLD);
  const scrolling = rowsOf(body.slice(fold + 1), width);
  if (fold < 0) return [[], scrolling];
  const most = room - Math.min(LEAST_SCROLLING, scrolling.length);
  const fixed = rowsOf(shortened(body.slice(0, height < TALL ? fold : fold + 1), most, width), width);
  return fixed.length <= most ? [fixed, scrolling] : [[], rowsOf(body, width)];
}

/** Keeps the title at the top and the keys at the bottom. What's between them scrolls if it doesn't fit. */
export function wholeScreen(context: Context, current: () => Frame): Terminal {
  const { paint } = context;
  let top = 0;
  let room = 1;
  let firstLines = '';
  const draw = (size: Size) => {
    const frame = current();
    const gap = size.height < TALL ? [] : [''];
    const foot = [
      ...(frame.brokenRules ?? []),
      ...statusLines(frame, size, context),
      ...keysLine(frame, context).split('\n'),
    ];
    const between = Math.max(1, size.height - 1 - gap.length - foot.length);
    const [fixed, body] = divided(frame.body(between), between, size);
    room = between - fixed.length;
    const begins = [frame.title, frame.fromEnd, ...[...fixed, ...body].slice(0, 3)].join();
    if (begins !== firstLines) top = frame.fromEnd ? Infinity : 0;
    firstLines = begins;
    top = Math.max(0, Math.min(top, body.length - room));
    const visible = Array.from({ length: room }, (_, line) => body[top + line] ?? '');
    const shown = [...joined(fixed), ...joined(visible)];
    const more = body.length > room ? `  ↑↓ lines ${top + 1} to ${top + room} of ${body.length}` : '';
    return [
      paint.bold(cut(frame.title, size.width - more.length)) + paint.dim(more),
      ...gap,
      ...shown,
      ...foot,
    ];
  };
  const screen = new Screen(context, draw);
  const scrolls = (key: string) =>
    ({ up: -1, down: 1, pageup: -room, pagedown: room, space: room })[key] ?? 0;
  return {
    refresh: () => screen.refresh(),
    run: (onKey) =>
      screen.run((key) => {
        top += scrolls(key);
        return onKey(key);
      }),
  };
}

/** Prints only what's new, and nothing about progress. That suits screen readers, logs, and pipes. */
export function appendedLines(context: Context, current: () => Frame): Terminal {
  const { stdin, signal, print } = context;
  let printed: string[] = [];
  let isOpen = false;
  let lastTitle = '';
  let lastKeys = '';
  const refresh = () => {
    if (!isOpen) return;
    const frame = current();
    const lines = frame.body(Infinity).map((line) => line.replace(FOLD, ''));
    if (frame.brokenRules?.length) lines.push('', ...frame.brokenRules);
    if (frame.notice) lines.push('', paragraph('', frame.notice, context.width));
    const firstNew = lines.findIndex((line, index) => line !== printed[index]);
    const title = frame.title === lastTitle ? [] : ['', frame.title];
    const added = [...title, ...(firstNew < 0 ? [] : lines.slice(firstNew))];
    const help = stdin.isTTY ? `Keys: ${keysLine(frame, context)}` : 'Ctrl-C quits.';
    const keys = frame.busy ? '' : help;
    print(...added, ...(keys && (added.length > 0 || keys !== lastKeys) ? ['', frame.waiting, keys] : []));
    printed = lines;
    lastTitle = frame.title;
    lastKeys = keys;
  };
  return {
    refresh,
    async run(onKey) {
      isOpen = true;
      refresh();
      if (stdin.isTTY) await readKeys(context, onKey);
      else if (!signal.aborted) await once(signal, 'abort');
      isOpen = false;
    },
  };
}
