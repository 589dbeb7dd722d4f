import type { Chapter } from '../../course/lessons/chapter.ts';
import type { Activity } from '../../course/lessons/lesson.ts';
import { isBackground, regionLines } from '../directives/code.ts';
import { chaptersDuring } from '../directives/schedule.ts';
import { parseArgument, shownText } from '../directives/transcript.ts';
import { opensOptionalSection, withoutFolded } from './callouts.ts';
import { fragmentLanguage, type Piece, piecesOf } from './page.ts';
import type { Sources } from './sources.ts';

/**
 * How much people get through in a minute. `lines` means lines of code or terminal output. The words are what Rice
 * University's Course Workload Estimator assumes for understanding a text with many new concepts. The rest are guesses.
 */
const A_MINUTE = { words: 130, lines: 12, figures: 1, liveFigures: 0.5, questions: 2 };

/**
 * Minutes of a session that aren't spent on its pages: reviewing the previous session, and waiting for
 * checks.
 */
const REVIEW = 5;
const VERIFY = 5;

/** Directives that draw a figure that doesn't move. */
const FIGURES = new Set(['logs', 'operations', 'ring', 'terms']);

/** What readers do in each section of a chapter. */
const SECTIONS: Readonly<Record<string, Activity>> = {
  'Concept Explanation': 'concept',
  'Architecture Diagram': 'diagram',
  Implementation: 'demo',
  'Docker Compose Setup': 'run',
  'Running the Example': 'run',
  Exercises: 'exercise',
  Summary: 'summary',
};

/**
 * Estimates how long a chapter takes, based on its page, in fractional minutes. Folded text and optional
 * sections don't count. Of the exercises, only the core ones do, and each says how long it takes:
 * `(5 minutes)`.
 * @param markdown the page as its author wrote it
 */
export function measureMinutes(
  markdown: string,
  chapter: Chapter,
  sources: Sources,
): Record<Activity, number> {
  const inSession = chaptersDuring(chapter.session, sources);
  const beginsWithReview = chapter === inSession[0] && chapter.session > 1;
  const minutes: Record<Activity, number> = {
    review: beginsWithReview ? REVIEW : 0,
    concept: 0,
    diagram: 0,
    demo: 0,
    exercise: 0,
    run: chapter === inSession.at(-1) ? VERIFY : 0,
    quiz: chapter.quiz.length / A_MINUTE.questions,
    summary: 0,
  };
  // The question below the title belongs to the explanation.
  let activity: Activity | undefined = 'concept';
  let isOptional = false;
  for (const piece of piecesOf(markdown)) {
    if (piece.kind === 'text') {
      for (const line of withoutFolded(piece.text).split('\n')) {
        const [, marks, heading = ''] = /^(#+) (.*?)(?: \{.*\})?$/.exec(line) ?? [];
        if (marks === '##') activity = SECTIONS[heading];
        if (marks) isOptional = opensOptionalSection(line);
        if (!activity || isOptional) continue;
        minutes[activity] += activity === 'exercise' ? saidIn(line) : wordsIn(line) / A_MINUTE.words;
      }
    } else if (activity && activity !== 'exercise' && !isOptional) {
      // Within an explanation, recorded output counts as a demonstration.
      const isRecord = piece.kind === 'directive' && piece.name === 'transcript';
      minutes[isRecord && activity === 'concept' ? 'demo' : activity] += minutesFor(piece, sources);
    }
  }
  return minutes;
}

/** The minutes that a core exercise says it takes. */
function saidIn(line: string): number {
  return Number(/^\d+\. .* \((\d+) minutes\)/.exec(line)?.[1] ?? 0);
}

function wordsIn(line: string): number {
  const text = line.replace(/\]\([^)]*\)/g, ']').replace(/\{ #.* \}$/, '');
  return text.split(/\s+/).filter((word) => /\w/.test(word)).length;
}

function minutesFor(piece: Exclude<Piece, { kind: 'text' }>, { regions, transcripts }: Sources): number {
  // Readers see only one language's version.
  if (fragmentLanguage(piece) === 'python') return 0;
  if (piece.kind === 'fence') {
    return piece.info === 'mermaid' ? 1 / A_MINUTE.figures : linesIn(piece.code) / A_MINUTE.lines;
  }
  const { name, argument } = piece;
  if (name === 'cluster') return 1 / A_MINUTE.liveFigures;
  if (FIGURES.has(name)) return 1 / A_MINUTE.figures;
  if (name === 'transcript') {
    const shown = parseArgument(argument);
    const recorded = shown.isFolded ? undefined : transcripts.get(shown.name);
    return recorded ? linesIn(shownText(recorded)) / A_MINUTE.lines : 0;
  }
  if (name !== 'code') return 0;
  const open = regionLines(argument).filter(({ caption }) => !isBackground(caption));
  const given = open.map(({ name }) => regions.typescript.get(name)).filter((region) => !region?.isExercise);
  return given.reduce((sum, region) => sum + linesIn(region?.text ?? ''), 0) / A_MINUTE.lines;
}

function linesIn(text: string): number {
  return text.split('\n').filter((line) => line.trim() !== '').length;
}
