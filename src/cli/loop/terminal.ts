/** The loop's two ways to show a frame: on the whole screen, or as lines that are only ever appended. */
import { once } from 'node:events';
import { wrapAnsi } from 'fast-wrap-ansi';
import type { Context } from '../context.ts';
import { cut } from '../output/cut.ts';
import { paragraph, unbroken, wrap } from '../output/paragraph.ts';
import { readKeys } from '../top/keys.ts';
import { Screen, type Size } from '../top/screen.ts';

export interface Frame {
  title: string;
  /** @param room how many lines fit; Infinity if there's no limit */
  body(room: number): string[];
  /** Whether to start scrolled to the end if the body doesn't fit. */
  fromEnd?: boolean;
  /** What dsc is doing right now. Undefined if it's waiting for the learner. */
  busy?: string | undefined;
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

const WAITING = 'dsc checks your code whenever you save it.';

function keysLine({ keys }: Frame, { paint, width }: Context): string {
  const each = keys.map(([key, does]) => unbroken(`${paint.bold(key)} ${does}`));
  return paragraph('', each.join(`${unbroken(' ·')} `), width);
}

/** Takes at least two lines, so that the body doesn't move whenever a long text follows a short one. */
function statusLines(text: string, width: number): string[] {
  const lines = wrap(text, width, { hard: true }).split('\n');
  return lines.length > 1 ? lines : ['', ...lines];
}

/** Keeps the title at the top and the keys at the bottom. What's between them scrolls if it doesn't fit. */
export function wholeScreen(context: Context, current: () => Frame): Terminal {
  const { paint } = context;
  let top = 0;
  let room = 1;
  let firstLines = '';
  const draw = ({ width, height }: Size) => {
    const frame = current();
    const keys = keysLine(frame, context).split('\n');
    const busy = frame.busy ? statusLines(frame.busy, width) : undefined;
    room = Math.max(1, height - keys.length - (busy?.length ?? 1) - 2);
    const split = (line: string) => wrapAnsi(line, width, { hard: true, trim: false, wordWrap: false });
    const lines = frame.body(room).join('\n').split('\n');
    const body = lines.flatMap((line) => split(line).replaceAll('\n', `\n${CONTINUED}`).split('\n'));
    const begins = frame.title + body.slice(0, 3).join();
    if (begins !== firstLines) top = frame.fromEnd ? Infinity : 0;
    firstLines = begins;
    top = Math.max(0, Math.min(top, body.length - room));
    const rows = Array.from({ length: room }, (_, line) => body[top + line] ?? '').join('\n');
    // Join long lines again, because a URL is clickable only if the terminal wraps it itself.
    const shown = rows.replaceAll(`\n${CONTINUED}`, '').replace(CONTINUED, '').split('\n');
    const more = `Lines ${top + 1} to ${top + room} of ${body.length}. The arrow keys and Space scroll.`;
    const status = (busy ?? [cut(body.length > room ? more : WAITING, width)]).map((line) => paint.dim(line));
    return [paint.bold(cut(frame.title, width)), '', ...shown, ...status, ...keys];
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
    const lines = frame.body(Infinity);
    const firstNew = lines.findIndex((line, index) => line !== printed[index]);
    const title = frame.title === lastTitle ? [] : ['', frame.title];
    const added = [...title, ...(firstNew < 0 ? [] : lines.slice(firstNew))];
    const help = stdin.isTTY ? `Keys: ${keysLine(frame, context)}` : 'Ctrl-C quits.';
    const keys = frame.busy ? '' : help;
    print(...added, ...(keys && (added.length > 0 || keys !== lastKeys) ? ['', WAITING, keys] : []));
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
