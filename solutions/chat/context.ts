import type { Config } from '../shared/config.ts';
import type { Trace } from '../shared/trace.ts';
import type { Journal, JournalRecord } from './journal.ts';
import type { Servers } from './servers.ts';
import type { ChatSettings } from './settings.ts';

/** What the server gives the chat to work with. */
export interface ChatContext {
  config: Config;
  settings: ChatSettings;
  trace: Trace;
  // @since 7
  servers: Servers;
  journal: Journal;
  /** What was in the journal when the server started, oldest first. */
  records: readonly JournalRecord[];
  // @end
}

/** Calls `work` every `ms` until the server stops. Errors are printed, and don't stop the timer. */
export type Every = (ms: number, work: () => unknown) => void;
