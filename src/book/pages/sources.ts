import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { CodeRegion } from '../../course/derive/derive-tree.ts';
import type { PythonNames } from '../../course/derive/python-names.ts';
import type { Task } from '../../course/derive/tasks.ts';
import type { Chapter } from '../../course/lessons/chapter.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import type { Problem } from '../../course/lessons/problem.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { packagePath } from '../../machine/package-root.ts';
import { parseTranscript, type Transcript } from '../directives/transcript.ts';
import { listPages, type PageEntry } from './list-pages.ts';
import { loadParsedSources } from './parsed-sources.ts';

/** Everything that directives can show. */
export interface Sources {
  /** Regions of the tested solutions, by language and name. */
  regions: Record<Language, Map<string, CodeRegion>>;
  /** Every page of the book, in order. */
  pages: PageEntry[];
  chapters: Chapter[];
  lessons: Lesson[];
  tasks: Task[];
  pythonNames: PythonNames;
  /** Text of each `compose/<name>/docker-compose.yml`. */
  compose: Map<string, string>;
  transcripts: Map<string, Transcript>;
  problems: Problem[];
}

/** @throws Error if a solution's markers are wrong */
export async function readSources(): Promise<Sources> {
  const [{ regions, pythonNames, ...parsed }, pages, lessons, compose, transcripts] = await Promise.all([
    loadParsedSources(),
    listPages(),
    loadLessons(),
    readCompose(),
    readTranscripts(),
  ]);
  return {
    ...parsed,
    regions: { typescript: new Map(regions.typescript), python: new Map(regions.python) },
    pythonNames: new Map(pythonNames),
    pages,
    lessons,
    compose,
    transcripts,
  };
}

async function readCompose(): Promise<Map<string, string>> {
  const names = await readdir(packagePath('compose'));
  const read = async (name: string) =>
    [name, await readFile(packagePath('compose', name, 'docker-compose.yml'), 'utf8')] as const;
  return new Map(await Promise.all(names.map(read)));
}

/** `book/transcripts/*.console`, by name. */
export async function readTranscripts(): Promise<Map<string, Transcript>> {
  const folder = packagePath('book', 'transcripts');
  const files = (await readdir(folder).catch(ifMissing([])))
    .filter((name) => name.endsWith('.console'))
    .sort();
  const read = async (file: string) => {
    const name = file.replace(/\.console$/, '');
    return [name, parseTranscript(name, await readFile(join(folder, file), 'utf8'))] as const;
  };
  return new Map(await Promise.all(files.map(read)));
}
