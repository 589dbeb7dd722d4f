import { expect, test } from 'vitest';
import { measureMinutes } from '../../../../../src/book/pages/minutes.ts';
import type { Sources } from '../../../../../src/book/pages/sources.ts';
import type { Chapter } from '../../../../../src/course/lessons/chapter.ts';

const words = (count: number) => Array(count).fill('word').join(' ');
const code = (lines: number, isExercise: boolean) => ({ text: 'a();\n'.repeat(lines), isExercise });

const chapter = { session: 2, page: 'a.md', quiz: Array(8) } as unknown as Chapter;
const sources = {
  chapters: [chapter],
  lessons: [],
  regions: { typescript: new Map(Object.entries({ given: code(24, false), own: code(60, true) })) },
  transcripts: new Map(),
} as unknown as Sources;

const PAGE = `
# Title

## Concept Explanation

### A story
${words(260)}

### Going further: history { #history }
${words(1000)}

\`\`\`mermaid
flowchart TB
\`\`\`

## Architecture Diagram

\`\`\`mermaid
flowchart TB
\`\`\`

## Implementation

{{#code
given Given:
own Yours:
}}

> [!HELP]
> ${words(1000)}

## Exercises

### Core

1. **\`a\`** (7 minutes). ${words(100)}
2. **\`b\`** (8 minutes). Do it.

### If time allows

3. ${words(1000)}
`;

test("a chapter takes as long as what's open, required, and core", () => {
  const minutes = measureMinutes(PAGE, chapter, sources);
  expect(Object.entries(minutes).map(([activity, each]) => `${activity} ${Math.round(each)}`)).toEqual([
    'review 5',
    'concept 2',
    'diagram 1',
    'demo 2',
    'exercise 15',
    'run 5',
    'quiz 4',
    'summary 0',
  ]);
});

test('the review belongs to the first chapter during a session, unless no session came before it', () => {
  const [first, reading] = [
    { ...chapter, session: 1 },
    { ...chapter, page: 'reading.md' },
  ];
  const chapters = [first, reading, chapter];
  const course = { ...sources, chapters, lessons: [{ readBeforehand: 'reading.md' }] } as Sources;
  expect(chapters.map((each) => measureMinutes(PAGE, each, course).review)).toEqual([0, 0, 5]);
});
