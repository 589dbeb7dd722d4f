import { type EditedFile, upToDate } from '../../course/derive/edited-file.ts';
import { findStub, withReferenceFunction } from '../../course/derive/reference-functions.ts';
import { exerciseFile, type Language } from '../../course/lessons/languages.ts';
import type { ReadersCode } from '../judge/protocol.ts';
import type { SiteTask, Starter } from './site-data.ts';
import { load, save } from './storage.ts';

/** How long the download of a session's code can take, ms. */
const LOADS_WITHIN_MS = 60_000;

const starters = new Map<string, Starter>();

/** @throws Error with a sentence for the reader */
export async function loadStarter(session: number, language: Language): Promise<Starter> {
  const url = `${path_to_root}assets/editor/${session}-${language}.json`;
  try {
    const options = { cache: 'no-cache', signal: AbortSignal.timeout(LOADS_WITHIN_MS) } as const;
    if (!starters.has(url)) starters.set(url, await (await fetch(url, options)).json());
  } catch (cause) {
    throw new Error("The session's code couldn't be loaded. Check your connection, and try again.", {
      cause,
    });
  }
  return starters.get(url)!;
}

/** A file that the reader writes in. Several editors can show it, in any number of tabs. */
export class ReadersFile {
  /** In a course folder: `python/messaging/retry.py`. */
  readonly path: string;
  readonly starter: string;

  constructor(path: string, starter: string) {
    this.path = path;
    this.starter = starter;
  }

  read(): string {
    const saved = load('file', this.path);
    return saved ? upToDate(saved, this.starter) : this.starter;
  }

  write(text: string): void {
    const { path, starter } = this;
    const saved = load('file', path);
    // A merge with a newer book could be wrong.
    if (saved && saved.starter !== starter) this.keepCopy(saved);
    save('file', path, text === starter ? undefined : { text, starter });
  }

  keepCopy(saved: EditedFile | undefined = load('file', this.path)): void {
    if (saved) save('copy', `${this.path} ${new Date().toISOString()}`, saved);
  }
}

/**
 * A session's code. As in a course folder, the files of earlier sessions are the reader's if they've changed them, and
 * otherwise ours.
 * @throws Error with a sentence for the reader
 */
export async function codeOf(session: number, language: Language): Promise<ReadersCode> {
  const files = { ...(await loadStarter(session, language)).files };
  for (const task of SITE.tasks.filter((task) => task.session <= session)) {
    const path = exerciseFile(task.file, language);
    const saved = path in files && load('file', `${language}/${path}`);
    if (saved) files[path] = upToDate(saved, (await loadStarter(task.session, language)).files[path]!);
  }
  return { session, language, files };
}

/**
 * Like `codeOf`, ready to run.
 * @param canUseReference whether ours takes this function's place if the reader hasn't begun it
 */
export async function runnableCodeOf(
  session: number,
  language: Language,
  canUseReference: (task: SiteTask) => boolean,
): Promise<ReadersCode> {
  const { files } = await codeOf(session, language);
  const names: string[] = [];
  for (const task of SITE.tasks.filter((each) => each.session <= session && canUseReference(each))) {
    const path = exerciseFile(task.file, language);
    const text = files[path];
    const isOurs = task.session < session && !load('file', `${language}/${path}`);
    if (text === undefined || isOurs) continue;
    const given = await loadStarter(task.session, language);
    const starter = given.files[path] ?? '';
    const stub = findStub(text, starter, { id: task.name, file: task.file }, language);
    const referenceFunction = given.referenceFunctions[task.name];
    if (!stub || !referenceFunction) continue;
    files[path] = withReferenceFunction(text, starter, stub, referenceFunction, language);
    names.push(stub.name);
  }
  return { session, language, files, referenceFunctions: names };
}
