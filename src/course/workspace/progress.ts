import { existsSync, globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { atomicWrite, removeLeftovers } from '../../machine/files/atomic-write.ts';
import { dateStamp } from '../../machine/files/date-stamp.ts';
import { move } from '../../machine/files/files.ts';
import { withLock } from '../../machine/files/lock.ts';
import { UserError } from '../../machine/user-error.ts';
import { LANGUAGES, type Language } from '../lessons/languages.ts';
import type { Score } from '../lessons/quiz.ts';

export interface SessionProgress {
  /** ISO 8601, like all times here. */
  startedAt: string;
  /** When all its checks first passed. */
  passedAt?: string;
  /** The languages of the nodes that passed, as learners type them: `ts`, `ts,py`. Missing in older files. */
  passedIn?: string[];
  /** How many of the steps after the pass are done or skipped. */
  stepsDone?: number;
  /** How many times it was verified. */
  runs: number;
  /** How many hints were shown for each check. */
  hints: Record<string, 1 | 2>;
}

/** Which dsc set up a workspace. `bin/run-dsc.js` uses this to get the same one again. */
export interface DscOrigin {
  version: string;
  /** `unknown` after a global install, or one that wasn't made by npm. */
  from: 'registry' | 'tarball' | 'clone' | 'unknown';
  /** `name@version`, the tarball's path or URL, or the repository's address. */
  source?: string;
  /** The tarball's `sha512-...`, or the clone's commit. */
  hash?: string;
  /** The clone's path, relative to the workspace. */
  folder?: string;
}

/** The contents of `dsc.json`, which learners keep with their code and can take to another machine. */
export interface Progress {
  format: 1;
  /** Missing until a session's files have been written. */
  dsc?: DscOrigin;
  /** In such a folder, the learner writes whole programs (`empty-programs.ts`). */
  fromScratch?: true;
  /** The language of each service, in order. From scratch, the language in which dsc shows its own code. */
  languages: Language[];
  /** The most recently started session, or 0 if there's none yet. */
  session: number;
  sessions: Record<string, SessionProgress>;
  /** The best result in each chapter's quiz, by the chapter's name. */
  quizzes?: Record<string, Score>;
  /** When `dsc exercise` first saw the outcome of each exercise. */
  exercises?: Record<string, string>;
  /** SHA-256 of each file as dsc wrote it, by its path in the workspace. Shows which files the learner changed. */
  shipped: Record<string, string>;
}

export const PROGRESS_FILE = 'dsc.json';

/**
 * Writing `dsc.json` takes a few milliseconds. If another dsc command takes longer than this, something is
 * wrong.
 */
const WAIT_FOR_WRITER_MS = 10_000;

/**
 * Reads `dsc.json`. If it's missing, returns empty progress.
 * @param workspace absolute path
 * @throws UserError `progress-newer` if a newer dsc wrote the file, or `progress-damaged` if it can't be
 *   read; before throwing, a damaged file is moved aside and replaced with a new one
 */
export async function readProgress(workspace: string): Promise<Progress> {
  const file = join(workspace, PROGRESS_FILE);
  const read = async () =>
    existsSync(file) ? parse(await readFile(file, 'utf8'), file) : emptyProgress(workspace);
  // Reads again with the lock held, because another dsc command might have just moved the file aside.
  return (await read()) ?? locked(workspace, async () => (await read()) ?? putAside(workspace));
}

/**
 * Changes `dsc.json` under a lock, so that two running commands don't lose each other's changes. Creates the file if
 * it's missing.
 * @returns the new progress
 * @throws UserError like `readProgress`
 */
export function updateProgress(workspace: string, change: (progress: Progress) => void): Promise<Progress> {
  return locked(workspace, async () => {
    const file = join(workspace, PROGRESS_FILE);
    const text = existsSync(file) ? await readFile(file, 'utf8') : undefined;
    const progress = text === undefined ? emptyProgress(workspace) : parse(text, file);
    if (!progress) return putAside(workspace);
    change(progress);
    await write(workspace, progress);
    return progress;
  });
}

/** The session's progress. Adds an empty entry if it's missing. */
export function sessionProgress(progress: Progress, session: number): SessionProgress {
  progress.sessions[session] ??= { startedAt: new Date().toISOString(), runs: 0, hints: {} };
  return progress.sessions[session];
}

/** Uses its own lock, because `verify` writes progress while it holds the workspace's lock. */
function locked<T>(workspace: string, work: () => Promise<T>): Promise<T> {
  const options = { name: '.dsc.json.lock', waitMs: WAIT_FOR_WRITER_MS };
  return withLock(workspace, 'writing dsc.json', work, options);
}

async function write(workspace: string, progress: Progress): Promise<void> {
  const file = join(workspace, PROGRESS_FILE);
  await removeLeftovers(file);
  await atomicWrite(file, `${JSON.stringify(progress, null, 2)}\n`);
}

/** @returns undefined if the file is damaged */
function parse(text: string, file: string): Progress | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isRecord(value) || typeof value.format !== 'number') return undefined;
  if (value.format > 1) throw newer(file, value.format);
  return isProgress(value) ? value : undefined;
}

function isProgress(value: Record<string, unknown>): value is Record<string, unknown> & Progress {
  const { languages, session, sessions, shipped } = value;
  return (
    Array.isArray(languages) &&
    languages.length > 0 &&
    languages.every((language) => LANGUAGES.includes(language)) &&
    typeof session === 'number' &&
    isRecord(sessions) &&
    Object.values(sessions).every(
      (entry) => isRecord(entry) && typeof entry.runs === 'number' && isRecord(entry.hints),
    ) &&
    isRecord(shipped)
  );
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Infers the track and the languages from the folders that exist. */
function emptyProgress(workspace: string): Progress {
  const found = LANGUAGES.filter((language) => existsSync(join(workspace, language)));
  const languages: Language[] = found.length > 0 ? found : ['typescript'];
  const fromScratch =
    found.length === 0 &&
    existsSync(join(workspace, '.dsc')) &&
    globSync('*/Dockerfile', { cwd: workspace }).length > 0;
  return { format: 1, ...(fromScratch && { fromScratch }), languages, session: 0, sessions: {}, shipped: {} };
}

/** Moves the damaged file aside, writes a new one, and throws. The caller holds the lock. */
async function putAside(workspace: string): Promise<never> {
  const kept = `${PROGRESS_FILE}.damaged-${dateStamp()}`;
  await move(join(workspace, PROGRESS_FILE), join(workspace, kept));
  await write(workspace, emptyProgress(workspace));
  throw new UserError(`${PROGRESS_FILE} couldn't be read, so your progress was reset.`, {
    code: 'progress-damaged',
    why: `The file is damaged, so dsc moved it to ${join(workspace, kept)}. Your code is untouched.`,
    fix: "Run the command again; dsc verify will count what you've already solved.",
  });
}

function newer(file: string, format: number): UserError {
  return new UserError('This workspace needs a newer dsc.', {
    code: 'progress-newer',
    why: `${file} has format ${format}; this dsc knows only format 1, so it leaves the file alone.`,
    fix: "In the course folder, npx dsc runs the folder's own version.",
  });
}
