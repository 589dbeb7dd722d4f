/** An incident is data: `lessons/session-NN/incident.ts`. Its code is derived from the session's solution. */

import type { UncheckedJson } from '../../machine/json.ts';
import type { Language } from '../lessons/languages.ts';

/** Its texts are Markdown, and its scenarios have a step in each line. */
export interface Incident {
  /** The customer's complaint, in one line. */
  title: string;
  ticket: string;
  /** What a client has to see. It completes "It counts once ...", and doesn't give the cause away. */
  goal: string;
  /** Harmless steps that show how clients use the system, by the label of their button in the book. */
  examples: Readonly<Record<string, string>>;
  /** The services that run. Default: all of the session's. */
  nodes?: readonly string[];
  /** Environment variables that differ from the Compose file. */
  settings?: Readonly<Record<string, string>>;
  /** How the colleague's code differed from our solution even before the recent changes. */
  before?: Edits;
  /** Oldest first. */
  changes: readonly RecentChange[];
  /** Set if the fix is a choice, so that undoing a change isn't enough. */
  choice?: Choice;
  /** Recognizes the customer's complaint. */
  impact: ImpactDetector;
  /** Set if the complaint is that something takes too long. On live nodes, a busy machine can cause that, too. */
  impactIsDelay?: true;
  /** A minimal scenario: without any one of its faults, the bug doesn't show. It also has to work on live nodes. */
  scenario: readonly string[];
  /** The same bug with other timings, names, and sizes. A fix has to survive these, too. */
  variations: readonly Variation[];
  /**
   * Five or six short scenarios that are played in a row. One in the middle shows the bug, and each of the others
   * differs from it in one respect. Learners don't see these steps, only the timeline of that whole run.
   */
  lastNight: readonly (readonly string[])[];
  /** The paths of last night's requests that correct code can't serve. A fix has to serve all others. */
  mayFail?: readonly string[];
  /** For two of the three phases. The hint for the phase in between is computed: it names a fault that isn't needed. */
  hints: { reproduce: readonly [string, string, string]; fix: string };
  /** The cause and the fix. */
  answer: string;
  realCase: { shares: 'cause' | 'symptom'; text: string; source: string };
  interview: readonly [Question, Question, Question];
}

/** A recent commit. */
interface RecentChange extends Edits {
  title: string;
  /** Why it looked like a good idea. For the cause, neither this nor the title names the fault that triggers the bug. */
  reason: string;
  isCause?: true;
}

/** Replacements in the code of each language, and new values for settings. */
export interface Edits extends Partial<Record<Language, readonly Edit[]>> {
  settings?: Readonly<Record<string, string>>;
}

/** A file in the language's folder, a text that occurs in it exactly once, and the text to put in its place. */
export type Edit = readonly [file: string, text: string, by: string];

export interface Variation {
  scenario: readonly string[];
  bulk?: Bulk;
}

/** Many requests and a long time, which are shown as one step of a scenario. */
export interface Bulk {
  /** The line of the scenario that they follow, from 1. */
  afterLine: number;
  /** That step's text. */
  summary: string;
  /** Only `call` and `say` steps. */
  steps: readonly string[];
  /** How much virtual time is skipped afterward, ms. */
  skipMs: number;
}

interface Choice {
  /** A choice that works, made after all of the changes. */
  ours: Edits;
  needs: readonly Need[];
}

/** Something that the business needs, and a scenario that shows whether it gets it. */
interface Need {
  id: string;
  property: string;
  scenario: readonly string[];
  impact: ImpactDetector;
}

interface Question {
  question: string;
  answer: string;
}

/** @returns what went wrong for a client, as a clause with this run's values; undefined if nothing has so far */
export type ImpactDetector = (seen: ClientHistory) => string | undefined;

/** What clients have seen. It says nothing about the nodes' insides. */
export interface ClientHistory {
  /** In the order in which they were sent. */
  calls: readonly ClientCall[];
  people: readonly ChatUser[];
}

export interface ClientCall {
  node: string;
  method: string;
  /** Without the query. */
  path: string;
  /** By name, in lowercase. */
  headers: Readonly<Record<string, string>>;
  /** Parsed JSON. */
  body: UncheckedJson;
  /** In ms, on the same clock as the response's time. */
  sentAt: number;
  /** Whether any node was dead, paused, or cut off from another at that time. */
  isDuringOutage: boolean;
  /** Absent while the client waits, and if no response ever arrives. */
  response?: { status: number; body: UncheckedJson; at: number };
}

export interface ChatUser {
  name: string;
  /** What they've typed, in order. */
  said: readonly string[];
  /** What they've typed that hasn't been acknowledged yet. */
  unsent: readonly string[];
  /** The messages on their screen. */
  shown: readonly { userId: string; content: string }[];
  /** The others who are online, according to their screen. Empty while they aren't connected. */
  present: readonly string[];
  /** How long their computer has been frozen or without a network, ms. */
  goneMs: number;
}
