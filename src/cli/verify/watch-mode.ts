import { basename } from 'node:path';
import { suspendSelf } from '../../machine/processes/processes.ts';
import { asUserError } from '../../machine/system-error.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { sleep } from '../../machine/wait.ts';
import type { Context } from '../context.ts';
import { showError } from '../output/error.ts';
import { watchFolders } from './watch-folders.ts';

/** What the learner can ask for between two runs. */
type Wish = 'again' | 'hint' | 'quit';

/** The keys, as the terminal sends them. */
const KEYS: Record<string, Wish> = { '\r': 'again', '\n': 'again', r: 'again', h: 'hint', q: 'quit' };

/** A learner who hasn't saved anything for this long is looking at the result, ms. */
const TYPING_STOPS_AFTER_MS = 2_000;

const CTRL_C = '\x03';
const CTRL_Z = '\x1a';

export interface WatchedWork {
  /** Absolute folders of the learner's code. */
  folders: readonly string[];
  /**
   * Verifies once and prints the result. If it throws a UserError, that's shown, and the next save tries
   * again.
   * @param typingStopped waits a moment, and returns whether nothing was saved in the meantime
   */
  verify(typingStopped: () => Promise<boolean>): Promise<ExitCode>;
  /** Prints a hint for the first check that failed. */
  hint(): Promise<unknown>;
}

/**
 * Verifies now and after every save, until `q` or Ctrl-C. If files are saved during a run, the next run
 * starts right after it.
 * @returns the exit code of the last run
 * @throws UserError if the command was used incorrectly, because saving a file can't fix that
 */
export async function watchMode(work: WatchedWork, context: Context): Promise<ExitCode> {
  const { signal, paint, stderr } = context;
  const say = (text: string) => void stderr.write(`${text}\n`);
  /** Files that have changed since the last run began; undefined if none have. */
  let saved: string[] | undefined;
  /** Ends the wait for the learner to stop typing. */
  let interruptPause = () => {};
  const typingStopped = async () => {
    const pause = new AbortController();
    interruptPause = () => pause.abort();
    if (!saved) await sleep(TYPING_STOPS_AFTER_MS, AbortSignal.any([signal, pause.signal]));
    return saved === undefined && !signal.aborted;
  };
  /** Ends the wait between runs; undefined during a run or while something is printed. */
  let take: ((wish: Wish) => void) | undefined;
  const files = await watchFolders(work.folders, {
    changed: (changed) => {
      saved = [...new Set([...(saved ?? []), ...changed])];
      take?.('again');
      interruptPause();
    },
    polls: (why) => say(paint.dim(`Your files are polled instead of watched: ${why}.`)),
  });
  const pressed = (wish: Wish) => {
    if (take) take(wish);
    else if (wish === 'quit') interrupt();
  };
  const forgetKeys = context.isTTY ? listenToKeys(context, pressed) : () => {};
  signal.addEventListener('abort', () => take?.('quit'));
  const nextWish = () =>
    new Promise<Wish>((resolve) => {
      take = resolve;
      if (signal.aborted) resolve('quit');
      else if (saved) resolve('again');
    });

  /** Errors that the learner can fix don't end watch mode. */
  const show = (error: unknown): ExitCode => {
    if (signal.aborted) return ExitCode.interrupted;
    const known = asUserError(error);
    if (!known) throw error;
    showError(known, context);
    return known.exitCode;
  };

  let exitCode: ExitCode = ExitCode.ok;
  try {
    for (let wish: Wish = 'again'; wish !== 'quit'; wish = await nextWish()) {
      take = undefined;
      if (wish === 'hint') {
        await work.hint().catch(show);
      } else {
        if (saved) say(paint.dim(`\n${describe(saved)} at ${new Date().toTimeString().slice(0, 8)}\n`));
        saved = undefined;
        exitCode = await work.verify(typingStopped).catch((error) => {
          if (error instanceof UserError && error.exitCode === ExitCode.usage) throw error;
          return show(error);
        });
      }
      if (!signal.aborted && !saved) say(`\n${waiting(context, exitCode)}`);
    }
  } finally {
    forgetKeys();
    await files.close();
  }
  return exitCode;
}

/** Names the keys that are useful after this result. */
function waiting({ isTTY, paint }: Context, exitCode: ExitCode): string {
  if (!isTTY) return 'Watching your files: save one to verify again, or press Ctrl-C to quit.';
  const key = (name: string, does: string) => `${paint.bold(name)} ${does}`;
  const hint = exitCode === ExitCode.checksFailed ? [key('h', 'hint')] : [];
  const keys = [key('Enter', 'now'), ...hint, key('q', 'quit')];
  return `Watching your files: save one to verify again.  ${keys.join(' · ')}`;
}

function describe(files: readonly string[]): string {
  const [first, ...others] = files.map((file) => basename(file));
  if (first === undefined) return 'Your files changed';
  return others.length === 0 ? `${first} changed` : `${first} and ${others.length} more changed`;
}

/** Handles keys immediately, without echoing them. @returns a function that restores the terminal */
function listenToKeys({ stdin }: Context, wished: (wish: Wish) => void): () => void {
  const listen = (data: Buffer) => {
    const key = data.toString();
    if (key === CTRL_C) interrupt();
    else if (key === CTRL_Z) suspend(stdin);
    else if (KEYS[key]) wished(KEYS[key]);
  };
  stdin.setRawMode(true);
  stdin.on('data', listen);
  return () => {
    stdin.off('data', listen);
    stdin.pause();
    stdin.setRawMode(false);
  };
}

function interrupt(): void {
  process.emit('SIGINT', 'SIGINT');
}

function suspend(stdin: Context['stdin']): void {
  stdin.setRawMode(false);
  suspendSelf(() => stdin.setRawMode(true));
}
