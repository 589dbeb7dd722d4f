/** Finds the place of a node's error in the learner's own code. */
import { basename, join } from 'node:path';
import { languageOfFile } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import type { Statement } from '../../course/source/statement.ts';
import { writtenFiles } from '../../course/workspace/plumbing.ts';
import type { Track } from '../../course/workspace/track.ts';
import type { Place } from '../../simulator/index.ts';
import { listWords } from '../../systems/display.ts';
import type { NodeError, Stub } from '../outcome.ts';
import { NOT_IMPLEMENTED } from './not-implemented.ts';
import { OwnWork } from './own-work.ts';
import { isBadValue, type TracedError } from './traced-error.ts';

/** The end of such a function's signature. */
const RETURNS_NOTHING = /(-> None:|: (void|Promise<void>) \{)$/;

/** If more functions than this could be meant, none is named. */
const MAX_NAMED = 4;

interface Options {
  lesson: Lesson;
  track: Track;
}

/** @returns an error without a place if none of its stack trace leads to the learner's code */
export async function locateError(traced: TracedError, options: Options): Promise<NodeError> {
  const { node, message, frames } = traced;
  const work = await workOf(traced, options);
  if (!work) return { node, message, place: undefined };
  const at = (place: Place | undefined, cause?: string): NodeError => {
    return { node, message, place: place && pathOf(place, work), ...(cause && { cause }) };
  };
  const own = frames.find((frame) => work.isOwn(frame));
  const inChangedFile = frames.find(({ file }) => work.hasChanged(file));
  if (own === frames[0] || !isBadValue(traced)) return at(own ?? inChangedFile);

  const ours = `${basename(frames[0]!.file)}:${frames[0]!.line}`;
  if (own) {
    const caller = work.statementAt(own)?.within[0] ?? 'code';
    return at(own, `Our code crashed (${ours}) when your ${caller} called it. What does this line pass?`);
  }
  const called = findCalled(frames, work);
  if (!called[0]) return at(inChangedFile);
  const missing = called.find(({ name }) => message.endsWith(`'${name}'`));
  if (missing) return at(missing, `Our code can't find your ${missing.name}. Is it still inside its class?`);
  const names = listWords(called.map(({ name }) => name)).replace(' and ', ' or ');
  return at(
    called[0],
    `Our code crashed (${ours}) on a value from your code. It uses the result of your ${names}. What should that be?`,
  );
}

/** The function whose stub has caused this error. */
export async function locateStub(traced: TracedError, options: Options): Promise<Stub> {
  const given = NOT_IMPLEMENTED.exec(traced.message)?.[1];
  const work = await workOf(traced, options);
  if (!work) return { name: given ?? 'your code', place: undefined, isBegun: false };
  const place = traced.frames[0]!;
  const name = given ?? work.statementAt(place)?.within[0] ?? 'your code';
  const isBegun = work.isOwn(place);
  return { name, place: pathOf(place, work), isBegun, ...(isBegun && { advice: work.adviceOn(place) }) };
}

function workOf({ folder, frames }: TracedError, { lesson, track }: Options): Promise<OwnWork> | undefined {
  const language = frames[0] && languageOfFile(frames[0].file);
  return language && OwnWork.onTrack(folder, language, lesson, track);
}

function pathOf({ file, line }: Place, { folder }: OwnWork): string {
  return `${join(folder, file)}:${line}`;
}

/**
 * The learner's functions whose results our code uses: in the lines of a stack trace, or else in its functions, in its
 * files, or anywhere.
 */
function findCalled(frames: readonly Place[], work: OwnWork): (Place & { name: string })[] {
  const files = writtenFiles(work.folder, languageOfFile(frames[0]!.file)!);
  const changed = files.filter((file) => work.hasChanged(file));
  const begun = changed.flatMap((file) =>
    [...Map.groupBy(work.statementsIn(file), ({ within }) => within[0])].flatMap(([name, [head]]) =>
      name && work.hasBegun(file, name) && !RETURNS_NOTHING.test(head!.code)
        ? { file, line: head!.line, name }
        : [],
    ),
  );
  const inFile = (file: string) => work.statementsIn(file);
  const inFunction = (frame: Place) =>
    inFile(frame.file).filter(({ within }) => within[0] === work.statementAt(frame)?.within[0]);
  const scopes = [
    () => frames.flatMap((frame) => work.statementAt(frame) ?? []),
    () => frames.flatMap(inFunction),
    () => frames.flatMap(({ file }) => inFile(file)),
    () => files.filter((file) => !changed.includes(file)).flatMap(inFile),
  ];
  for (const scope of scopes) {
    const statements = scope();
    const called = begun.filter(({ name }) => statements.some((statement) => calls(statement, name)));
    if (called.length > 0) return called.length <= MAX_NAMED ? called : [];
  }
  return [];
}

function calls({ code }: Statement, name: string): boolean {
  return code.split(/[^\w#$(]|(?<=\()/).includes(`${name}(`);
}
