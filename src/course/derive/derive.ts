import type { Language } from '../lessons/languages.ts';
import type { ExerciseTexts } from './exercise-texts.ts';
import { dropUnusedImports } from './imports.ts';
import { stubLines } from './stub.ts';

/** A version of the solutions: the code that learners have at the start or end of a session. */
export interface View {
  session: number;
  kind: 'starter' | 'snapshot';
}

/** Part of a source file that's included starting with a given session. */
interface Region {
  session: number;
  /** Set for an exercise. */
  exercise?: { id: string; text: string | undefined };
  /** The marker's line, from 1, and the spaces before it. */
  line: number;
  indent: string;
  /** Its lines and nested regions. */
  parts: Part[];
  /** The code from its "~" lines, for earlier sessions. */
  before: string[];
}

type Part = string | Region;

/**
 * Derives a starter or a snapshot of one session from a marked solution.
 *
 *     // @exercise 8 grant-vote   learners write this in session 8, up to the end of the block or @end
 *     // @since 9 ... // @end     included from session 9 on
 *     a(); // @since 9            the same for a single line
 *     // ~ ...                    inside a region: the code for earlier sessions
 *     // ANCHOR: x ... // ANCHOR_END: x   a snippet for the book; these marker lines are dropped
 *
 * Instead of an exercise's code, a starter has a comment with the text from the lesson's `exercises.md`, and
 * then the "~" lines, or a line that throws "not implemented". Unused imports are dropped. Python uses `#`
 * instead of `//`.
 *
 * @param file the source's name, for errors
 * @param texts the text of each exercise
 * @throws Error with `file:line` if the markers are wrong, or an exercise has no text
 */
export function derive(source: string, view: View, file: string, texts: ExerciseTexts): string {
  const language = languageOf(file);
  const parts = parse(source, file, texts);
  const text = (kind: View['kind']) => select(parts, { ...view, kind }, file).join('\n');
  const derived = text(view.kind);
  const solved = text('snapshot');
  // If a marker wasn't recognized, the starter would contain the solution, and pass.
  if (view.kind === 'starter' && source.includes(`@exercise ${view.session} `) && derived === solved) {
    throw new Error(`${file}: the starter has no stub. Do the solution's lines end in CRLF?`);
  }
  // Only a file that grows from session to session can have imports that aren't needed yet.
  const grows = source.includes('@since ');
  return closeGaps(grows ? dropUnusedImports(derived, solved, language) : derived, language);
}

/**
 * The lines of an anchor in their final state, without markers or common indentation.
 *
 * @throws Error if the source has no such anchor, or with `file:line` if the markers are wrong
 */
export function snippet(source: string, anchor: string, file: string): string {
  const region = markedLines(source, anchor, file);
  const final = { session: Number.MAX_SAFE_INTEGER, kind: 'snapshot' } as const;
  const text = closeGaps(
    select(parse(region, `${file} (${anchor})`), final, file).join('\n'),
    languageOf(file),
  );
  const indents = text.split('\n').flatMap((row) => (row.trim() === '' ? [] : row.search(/\S/)));
  const shared = Math.min(...indents);
  return `${text
    .split('\n')
    .map((row) => row.slice(shared))
    .join('\n')
    .trim()}\n`;
}

/**
 * Whether learners write part of the code in an anchor.
 *
 * @throws Error if the source has no such anchor
 */
export function isExercise(source: string, anchor: string, file: string): boolean {
  return exerciseIds(markedLines(source, anchor, file)).length > 0;
}

/** The lines between an anchor's markers, including any other markers. */
function markedLines(source: string, anchor: string, file: string): string {
  const lines = source.split('\n');
  const border = (word: string) => {
    const marker = new RegExp(`^\\s*(?://|#) ${word}: ${anchor}$`);
    return lines.findIndex((text) => marker.test(text));
  };
  const start = border('ANCHOR');
  const end = border('ANCHOR_END');
  if (start === -1) throw new Error(`${file}: there is no ANCHOR: ${anchor}`);
  if (end === -1) throw new Error(`${file}:${start + 1}: ANCHOR: ${anchor} is never closed`);
  return lines.slice(start + 1, end).join('\n');
}

/** The names of a source's anchors, in order. */
export function anchorNames(source: string): string[] {
  return [...source.matchAll(/^\s*(?:\/\/|#) ANCHOR: (\S+)$/gm)].map((match) => match[1]!);
}

/** The ids of a source's exercises, in order, without duplicates. */
export function exerciseIds(source: string): string[] {
  return [
    ...new Set([...source.matchAll(/^\s*(?:\/\/|#) @exercise \d+ ([a-z-]+)$/gm)].map((match) => match[1]!)),
  ];
}

/** The lines that a view includes. */
function select(parts: readonly Part[], view: View, file: string): string[] {
  return parts.flatMap((part) => {
    if (typeof part === 'string') return [part];
    if (isThere(part, view)) return select(part.parts, view, file);
    return part.exercise ? stub(part, file) : part.before;
  });
}

/** Exercises from earlier sessions are solved. A session's own exercises are solved only in its snapshot. */
function isThere({ session, exercise }: Region, view: View): boolean {
  return session < view.session || (session === view.session && (!exercise || view.kind === 'snapshot'));
}

function stub({ session, exercise, line, indent, before }: Region, file: string): string[] {
  const { id, text } = exercise!;
  if (text) return stubLines({ session, id, text, code: before, indent }, languageOf(file));
  throw new Error(`${file}:${line}: session ${session}'s exercises.md has no text for this part of ${id}`);
}

function parse(source: string, file: string, texts: ExerciseTexts = new Map()): Part[] {
  const all: Part[] = [];
  const open: Region[] = [];
  const anchors = new Map<string, number>();
  const gaps = new Map<string, number>();
  const here = () => open.at(-1)?.parts ?? all;
  for (const [index, text] of source.split('\n').entries()) {
    const at = `${file}:${index + 1}`;
    if (endsBlock(text, open.at(-1))) {
      const { parts } = open.pop()!;
      const end = parts.findLastIndex((part) => part !== '') + 1;
      here().push(...parts.splice(end));
    }
    const [, code, since] = /^(.*\S) +(?:\/\/|#) @since (.*)$/.exec(text) ?? [];
    if (code !== undefined) {
      const { session } = readArgument('@since', since!, at);
      here().push({ session, line: index + 1, indent: '', parts: [code], before: [] });
      continue;
    }
    const [, indent = '', comment] = /^(\s*)(?:\/\/|#) (.*)$/.exec(text) ?? [];
    const [, tag, argument = ''] =
      /^(~|@exercise|@since|@end|ANCHOR:|ANCHOR_END:)(?: (.*))?$/.exec(comment ?? '') ?? [];
    switch (tag) {
      case undefined:
        here().push(text);
        break;
      case '~':
        if (open.length === 0) throw new Error(`${at}: "~" outside a region`);
        open.at(-1)!.before.push((indent + argument).trimEnd());
        break;
      case '@end':
        if (!open.pop()) throw new Error(`${at}: @end without a region`);
        break;
      case 'ANCHOR:':
        if (anchors.has(argument)) throw new Error(`${at}: ANCHOR: ${argument} is already open`);
        // Otherwise, the book wouldn't know that learners write this code themselves.
        if (open.some(({ exercise }) => exercise)) {
          throw new Error(
            `${at}: ANCHOR: ${argument} is inside an exercise: put it around the whole exercise`,
          );
        }
        anchors.set(argument, index + 1);
        break;
      case 'ANCHOR_END:':
        if (!anchors.delete(argument)) throw new Error(`${at}: ANCHOR_END: ${argument} without its ANCHOR`);
        break;
      default: {
        const { session, id } = readArgument(tag, argument, at);
        const region: Region = { session, line: index + 1, indent, parts: [], before: [] };
        if (id !== undefined) {
          const gap = gaps.get(id) ?? 0;
          gaps.set(id, gap + 1);
          region.exercise = { id, text: texts.get(id)?.[gap] };
        }
        here().push(region);
        open.push(region);
      }
    }
  }
  const unclosed = open.find((region) => !region.exercise);
  if (unclosed) throw new Error(`${file}:${unclosed.line}: @since is never closed`);
  for (const [name, line] of anchors) throw new Error(`${file}:${line}: ANCHOR: ${name} is never closed`);
  return all;
}

/** Whether a line comes after the exercise's block, which ends the exercise. */
function endsBlock(text: string, region: Region | undefined): boolean {
  return region?.exercise !== undefined && text !== '' && text.search(/\S/) < region.indent.length;
}

/** Parses `9` in `@since 9`, or `9 the-id` in `@exercise 9 the-id`. */
function readArgument(tag: string, argument: string, at: string): { session: number; id?: string } {
  const [number = '', ...more] = argument.split(' ');
  if (!/^[1-9]\d*$/.test(number)) throw new Error(`${at}: ${tag} needs a session number, not "${number}"`);
  const id = more.join(' ');
  if (tag === '@exercise' ? !/^[a-z][a-z-]*$/.test(id) : id !== '') {
    throw new Error(`${at}: it must read "${tag} ${number}${tag === '@exercise' ? ' the-id' : ''}"`);
  }
  return { session: Number(number), ...(tag === '@exercise' && { id }) };
}

function languageOf(file: string): Language {
  return file.includes('.py') ? 'python' : 'typescript';
}

/**
 * Merges the blank lines around dropped lines. The formatters allow one, or two at the top level of a Python
 * file.
 */
function closeGaps(text: string, language: Language): string {
  const kept: string[] = [];
  let blanks = 0;
  for (const line of text.split('\n')) {
    if (line === '') {
      blanks += 1;
      continue;
    }
    const most = language === 'python' && !/^\s/.test(line) ? 2 : 1;
    if (kept.length > 0) kept.push(...Array<string>(Math.min(blanks, most)).fill(''));
    kept.push(line);
    blanks = 0;
  }
  return kept.length > 0 ? `${kept.join('\n')}\n` : '';
}
