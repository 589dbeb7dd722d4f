import { printable } from '../../machine/printable.ts';
import type { Context } from '../context.ts';
import { heightOf } from '../output/rows.ts';
import { readKeys } from './keys.ts';

/** The minimum time between two frames, in ms. */
const DRAW_EVERY_MS = 100;

/** Switches to the terminal's alternate screen, without a cursor or line wrap, and back. */
const ENTER = '\x1b[?1049h\x1b[?25l\x1b[?7l';
const LEAVE = '\x1b[?7h\x1b[?25h\x1b[?1049l';

export interface Size {
  /** In columns. */
  width: number;
  /** In lines. */
  height: number;
}

/** Draws in place and listens for keys. Restores the terminal no matter how the command ends. */
export class Screen {
  readonly #context: Context;
  readonly #output: NodeJS.WriteStream;
  readonly #draw: (size: Size) => string[];
  #timer: NodeJS.Timeout | undefined;
  #closed = false;
  /** The last frame, and when it was drawn. */
  #shown = '';
  #shownAt = 0;

  /** @param draw returns the lines of a frame; one that's wider than the screen takes several rows */
  constructor(context: Context, draw: (size: Size) => string[]) {
    this.#context = context;
    this.#output = context.stdout as NodeJS.WriteStream;
    this.#draw = draw;
  }

  /**
   * Shows frames until a key or an interruption ends it.
   * @param onKey called with each key's name; ends the screen if it returns true
   */
  async run(onKey: (key: string) => boolean): Promise<void> {
    const restore = () => this.#close();
    process.once('exit', restore);
    const redraw = () => {
      this.#shown = '';
      this.refresh();
    };
    try {
      this.#output.write(ENTER);
      this.#output.on('resize', redraw);
      this.refresh();
      const press = (key: string) => {
        this.refresh();
        return onKey(key);
      };
      await readKeys(this.#context, press, (isAway) => {
        this.#output.write(isAway ? LEAVE : ENTER);
        redraw();
      });
    } finally {
      this.#output.off('resize', redraw);
      process.off('exit', restore);
      this.#close();
    }
  }

  /** Draws again soon. */
  refresh(): void {
    if (this.#closed) return;
    this.#timer ??= setTimeout(
      () => {
        this.#timer = undefined;
        this.#show();
      },
      Math.max(0, this.#shownAt + DRAW_EVERY_MS - performance.now()),
    );
  }

  #show(): void {
    if (this.#closed) return;
    const size = { width: this.#output.columns || 80, height: this.#output.rows || 24 };
    const oneLine = (line: string) => printable(line.replace(/[\r\n]/g, ' '), this.#context.paint.level > 0);
    const lines = this.#draw(size).slice(0, size.height).map(oneLine);
    // Clearing the whole screen would make it flicker, so each line is cleared before it's drawn. Clearing
    // the rest of a line after drawing it would erase the last character of a line that fills the screen's
    // width.
    const below = heightOf(lines, size.width) < size.height ? '\r\n\x1b[J' : '';
    const cleared = (line: string) =>
      heightOf([line], size.width) > 1 ? `\x1b[J\x1b[?7h${line}\x1b[?7l` : `\x1b[K${line}`;
    const frame = `\x1b[H${lines.map(cleared).join('\r\n')}${below}`;
    if (frame !== this.#shown) this.#output.write(frame);
    this.#shown = frame;
    this.#shownAt = performance.now();
  }

  #close(): void {
    if (this.#closed) return;
    this.#closed = true;
    clearTimeout(this.#timer);
    this.#output.write(LEAVE);
    const { stdin } = this.#context;
    if (stdin.isTTY) stdin.setRawMode(false);
    stdin.pause();
  }
}
