import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { execa } from 'execa';
import { TERMINAL } from './failure.ts';

/** The time between two frames while a program runs, ms. */
const FRAME_MS = 150;

/** Typing shows this many characters at a time, every `TYPING_MS`. */
const KEYS_AT_ONCE = 3;
const TYPING_MS = 80;

const WITHIN_MS = 60_000;

/** The longest that a screen stays the same, ms. */
const MAX_PAUSE_MS = 1_200;

/** How long the last frame stays before the recording starts over, ms. */
const LAST_FRAME_MS = 9_000;

/** Clears the screen, and hides the cursor. */
const BLANK = '\x1b[0m\x1b[H\x1b[2J\x1b[?25l';

/** A shell in tmux, whose screen is recorded. Programs run at their real speed, but long pauses are shortened. */
export class RecordedTerminal {
  readonly #folder: string;
  /** What the screen showed, with colors, and from when, ms. */
  readonly #frames: { at: number; screen: string }[] = [];
  #now = 0;

  /** @param folder for temporary files */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** @param env the shell's whole environment, besides its prompt and its locale */
  async open(cwd: string, env: NodeJS.ProcessEnv): Promise<void> {
    const size = ['-x', String(TERMINAL.columns), '-y', String(TERMINAL.rows)];
    const shell = ['env', 'PS1=$ ', 'LANG=C.UTF-8', 'HISTFILE=', 'bash', '--norc'];
    await this.#tmux(['-f', '/dev/null', 'new-session', '-d', ...size, '-c', cwd, ...shell], env);
    await this.waitForPrompt();
  }

  /** Drops what has been recorded so far. */
  startOver(): void {
    this.#frames.length = 0;
    this.#now = 0;
  }

  /** Types a line, and presses Enter. */
  async type(line: string): Promise<void> {
    for (let at = 0; at < line.length; at += KEYS_AT_ONCE) {
      await this.#tmux(['send-keys', '-l', '--', line.slice(at, at + KEYS_AT_ONCE)]);
      this.#show(await this.#screen(), TYPING_MS);
    }
    this.#show(await this.#screen(), 5 * TYPING_MS);
    await this.press('Enter');
  }

  /** @param key as tmux names it: `q`, `Down` */
  async press(key: string): Promise<void> {
    await this.#tmux(['send-keys', key]);
  }

  /**
   * Records until the screen matches.
   * @returns the match
   * @throws Error if that takes more than a minute
   */
  async waitFor(pattern: RegExp): Promise<RegExpExecArray> {
    const deadline = this.#now + WITHIN_MS;
    for (;;) {
      const text = await this.#recordFrame();
      const found = pattern.exec(text);
      if (found) return found;
      if (this.#now > deadline) throw new Error(`The terminal never showed ${pattern}:\n${text}`);
    }
  }

  async waitForPrompt(): Promise<void> {
    await this.waitFor(/(^|\n)\$\s*$/);
  }

  /** Gives viewers time to read, ms. */
  async watch(ms: number): Promise<void> {
    for (const end = this.#now + ms; this.#now < end;) await this.#recordFrame();
  }

  /** Scrolls back by this many lines. */
  async scrollUp(lines: number): Promise<void> {
    for (let up = 1; up <= lines; up++) {
      this.#show(await this.#screen('-S', String(-up), '-E', String(TERMINAL.rows - 1 - up)), TYPING_MS);
    }
  }

  /** Everything that was printed, including what has scrolled out of sight, without colors. */
  async text(): Promise<string> {
    return (await this.#tmux(['capture-pane', '-p', '-S', '-'])).trimEnd();
  }

  /** Saves the recording as an animated SVG, with termtosvg. */
  async save(file: string): Promise<void> {
    const header = { version: 2, width: TERMINAL.columns, height: TERMINAL.rows };
    const events = this.#frames.map(({ at, screen }) => [
      at / 1_000,
      'o',
      BLANK + screen.replaceAll('\n', '\r\n'),
    ]);
    const asciicast = join(this.#folder, 'terminal.cast');
    await writeFile(asciicast, [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join(''));
    const timing = ['--max-frame-duration', String(MAX_PAUSE_MS), '--loop-delay', String(LAST_FRAME_MS)];
    await execa('termtosvg', ['render', asciicast, file, '--template', 'window_frame', ...timing]);
  }

  /** Ends the shell, if it has started. */
  async close(): Promise<void> {
    await this.#tmux(['kill-server']).catch(() => {});
  }

  /** @returns the screen without colors */
  async #recordFrame(): Promise<string> {
    const began = performance.now();
    const screen = await this.#screen();
    await sleep(FRAME_MS);
    this.#show(screen, Math.round(performance.now() - began));
    return stripVTControlCharacters(screen);
  }

  #show(screen: string, ms: number): void {
    if (screen !== this.#frames.at(-1)?.screen) this.#frames.push({ at: this.#now, screen });
    this.#now += ms;
  }

  #screen(...range: string[]): Promise<string> {
    return this.#tmux(['capture-pane', '-p', '-e', ...range]);
  }

  async #tmux(words: readonly string[], env = process.env): Promise<string> {
    const socket = join(this.#folder, 'tmux');
    return (await execa('tmux', ['-u', '-S', socket, ...words], { env, extendEnv: false })).stdout;
  }
}
