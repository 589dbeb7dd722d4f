import { expect, test } from 'vitest';
import type { Language } from '../../../../../src/course/lessons/languages.ts';
import { type Role, reconcile } from '../../../../../src/course/workspace/reconcile.ts';

const lines = (words: string) => words.replaceAll(' ', '\n');
const PROVIDED: Role = { kind: 'provided' };
const EXERCISE: Role = { kind: 'exercise', functions: ['vote'], starter: lines('vote todo') };

test.each([
  ['a change far from ours', 'a b c old', 'a mine b c old', 'merged', 'a mine b c new'],
  ['a change next to ours', 'a b c old', 'a b c mine old', 'replaced', 'a b c new'],
  ['a name that we removed', 'a b c old', 'a print(old) b c old', 'replaced', 'a b c new'],
  ['a name that we introduce, too', 'a b c old', 'a new=1 b c old', 'replaced', 'a b c new'],
  ["another session's version from git", 'a b c new', 'a mine b c old', 'merged', 'a mine b c new'],
  ['changes to an unknown version', undefined, 'a mine b c older', 'replaced', 'a b c new'],
])('a provided file with %s', (_, original, present, action, text) => {
  const wanted = lines('a b c new');
  const versions = [wanted, lines('a b c old')];
  const texts = { present: lines(present), original: original && lines(original), wanted, versions };
  expect(reconcile(PROVIDED, { ...texts, language: 'typescript' })).toMatchObject({
    action,
    text: lines(text),
  });
});

test.each([
  ['that was only formatted and commented', 'vote todo', 'vote; todo; //later', 'replaced'],
  ['that was begun', 'vote todo', 'vote mine todo', 'kept'],
  ['from an unknown version', undefined, 'vote mine', 'kept'],
  ['from an unknown version without the function', undefined, 'other mine', 'replaced'],
  ['whose instructions were reworded since', 'vote todo //older', 'vote mine', 'kept'],
])("an earlier session's exercise %s", (_, original, present, action) => {
  const wanted = lines('vote solved');
  const versions = [wanted, EXERCISE.starter];
  const texts = { present: lines(present), original: original && lines(original), wanted, versions };
  expect(reconcile(EXERCISE, { ...texts, language: 'typescript' }).action).toBe(action);
});

test.each<[string, Language, string, string]>([
  ['an operator', 'typescript', 'vote(a < b);', 'vote(a > b);'],
  ['a negation', 'typescript', 'vote(a);', 'vote(!a);'],
  ['parentheses', 'typescript', 'vote(a + b / 2);', 'vote((a + b) / 2);'],
  ['the order of arguments', 'python', 'vote(a, b)', 'vote(b, a)'],
  ['the order of lines', 'python', 'save()\nvote()', 'vote()\nsave()'],
  ['indentation', 'python', 'if a:\n  save()\nvote()', 'if a:\n  save()\n  vote()'],
])("a change to only %s is the learner's work", (_, language, starter, present) => {
  const texts = { present, wanted: 'solved', original: starter, versions: [starter], language };
  expect(reconcile({ ...EXERCISE, starter }, texts).action).toBe('kept');
});

test.each<[Language, string, string]>([
  [
    'typescript',
    "import { b, a } from 'y';\nimport 'x';\nvote();",
    'import "x"\nimport {a, b,} from "y"\nvote()',
  ],
  ['python', 'from y import b, a\nimport x\nvote()', 'import x\nfrom y import (a, b,)\nvote()'],
  ['python', 'match a, b:\n  case _: vote()', 'match (\n  a,\n  b,\n):\n  case _: vote()'],
])("in %s, sorted imports and wrapped lines aren't the learner's work", (language, starter, present) => {
  const texts = { present, wanted: 'solved', original: starter, versions: [starter], language };
  expect(reconcile({ ...EXERCISE, starter }, texts).action).toBe('replaced');
});

test("in Python, an edit after // is the learner's work, and a docstring isn't", () => {
  const starter = 'def vote():\n    return n // 2\n';
  const actionFor = (present: string) =>
    reconcile(
      { ...EXERCISE, starter },
      { present, wanted: 'solved', original: starter, versions: [starter], language: 'python' },
    ).action;
  expect(actionFor('def vote():\n    return n // 2 + 1\n')).toBe('kept');
  expect(actionFor("def vote():\n    '''Mine.'''\n    return n // 2  #later\n")).toBe('replaced');
});
