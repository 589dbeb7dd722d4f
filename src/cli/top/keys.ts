import { emitKeypressEvents, type Key } from 'node:readline';
import { suspendSelf } from '../../machine/processes/processes.ts';
import type { Context } from '../context.ts';

/** Bracketed paste: the terminal marks where pasted text begins and ends. */
const MARK_PASTES = '\x1b[?2004h';
const UNMARK_PASTES = '\x1b[?2004l';

/**
 * Handles keys immediately, without echoing them, until Ctrl-C or an interruption. Ignores pasted text.
 * @param onKey called with each key's name, such as `q`, `up`, or `return`; ends this if it returns true
 * @param onAway called with true before Ctrl-Z suspends the process, and with false when it continues
 */
export async function readKeys(
  { stdin, stdout, isTTY, signal }: Context,
  onKey: (key: string) => boolean,
  onAway: (isAway: boolean) => void = () => {},
): Promise<void> {
  const { promise: ended, resolve: end } = Promise.withResolvers<unknown>();
  let isPasting = false;
  const markPastes = () => isTTY && stdout.write(MARK_PASTES);
  const unmarkPastes = () => isTTY && stdout.write(UNMARK_PASTES);
  const setAway = (isAway: boolean) => {
    stdin.setRawMode(!isAway);
    if (isAway) unmarkPastes();
    else markPastes();
    onAway(isAway);
  };
  // In raw mode, Ctrl-C and Ctrl-Z are ordinary keys.
  const press = (text: string | undefined, { ctrl, name = text ?? '' }: Key) => {
    if (name === 'paste-start' || (isPasting && !ctrl)) {
      isPasting = name !== 'paste-end';
    } else if (ctrl && name === 'z') {
      setAway(true);
      suspendSelf(() => setAway(false));
    } else if (ctrl ? name === 'c' : onKey(name === 'enter' ? 'return' : name)) {
      stdin.off('keypress', press);
      end(undefined);
    }
  };
  if (signal.aborted) return;
  emitKeypressEvents(stdin);
  stdin.setRawMode(true).on('keypress', press).on('end', end).resume();
  signal.addEventListener('abort', end);
  markPastes();
  process.once('exit', unmarkPastes);
  await ended;
  process.off('exit', unmarkPastes);
  unmarkPastes();
  signal.removeEventListener('abort', end);
  stdin.off('keypress', press).off('end', end).setRawMode(false).pause();
}
