/**
 * Finds words that don't belong in plain American English, in everything that people read: the book, lessons,
 * messages, comments, test names, and docs. Part of `npm run lint`.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { packagePath } from '../src/machine/package-root.ts';

/** What to avoid, and what to write instead. */
const RULES: readonly (readonly [avoid: string, instead: string])[] = [
  ['anew|afresh|once more', 'again'],
  ['mend(s|ed|ing)?', 'fix, or heal'],
  ['shall', 'should, must, or will'],
  ['seldom', 'rarely'],
  ['handbook', 'manual'],
  ['also (if|when|though|while)', 'even if, even when'],
  ['(the|an) own', "its own, or: the node's own"],
  ['whoever', 'name the person or node'],
  // Questions, and titles such as "Who owns a key", are fine.
  [
    '(?-i:Who) (?!else|is|are|asks|owns|and)\\w+(?: (?![*#/])[^\\s.?!\'"`{]+)+\\.',
    'start with a noun: The node that ...',
  ],
  ['for who', 'for readers who, for nodes that'],
  ['for so long(?! that)', 'for this long'],
  ['so (many|much) of', 'this many, this much'],
  ['told of', 'reported, or: called with'],
  ['\\w*(?:colour|behaviour|neighbour|favour|honour)\\w*', 'American spelling: -or'],
  ['centred?|misspelt|labelled|cancelled|travell\\w+', 'American spelling'],
];

/** Quotations and story passages that may use such words, by file. */
const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  'book/src/consensus/11-what-is-consensus.md': ['"Whoever texts first decides."'],
  'python/solutions/shared/background.py': ['task.cancelled()'],
};

/** Files that are generated, recorded, or not ours. */
const SKIPPED = [
  /^(starters|python\/starters|python\/solutions\/chat\/page)\//,
  /^(test\/fixtures|book\/transcripts|book\/theme)\//,
  /\bcheck-words\b/, // The rules themselves, and their test.
];
const TEXTS = /\.(ts|js|mjs|py|md|ya?ml|css|html|hbs|toml)$|^(bin|\.ci)\//;

/** In comments, a line break can be followed by a comment mark. */
const SPACE = String.raw`(?:[ \t]+|[ \t]*\n[ \t]*(?:(?:\*|//|#)[ \t]+)?)`;
const PATTERNS = RULES.map(([avoid, instead]) => {
  const pattern = avoid.replaceAll(' ', SPACE);
  return { pattern: new RegExp(`(?<![\\w-])(?:${pattern})(?!\\w)`, 'gi'), instead };
});

export interface Finding {
  /** Starts at 1. */
  line: number;
  found: string;
  instead: string;
}

/** @param allowed passages of the text to skip */
export function findWords(text: string, allowed: readonly string[] = []): Finding[] {
  const checked = allowed.reduce(
    (rest, passage) => rest.replaceAll(passage, passage.replace(/\S/g, '-')),
    text,
  );
  return PATTERNS.flatMap(({ pattern, instead }) =>
    [...checked.matchAll(pattern)].map((match) => ({
      line: checked.slice(0, match.index).split('\n').length,
      found: match[0].replace(/\s+/g, ' ').slice(0, 60),
      instead,
    })),
  );
}

function check(): number {
  const files = execFileSync('git', ['ls-files', '-co', '--exclude-standard'], {
    cwd: packagePath(),
    encoding: 'utf8',
  })
    .split('\n')
    .filter((file) => TEXTS.test(file) && !SKIPPED.some((skipped) => skipped.test(file)));
  let findings = 0;
  for (const file of files) {
    const text = readFileSync(packagePath(file), 'utf8');
    for (const { line, found, instead } of findWords(text, ALLOWED[file])) {
      findings++;
      console.error(`${file}:${line}: "${found}" (instead: ${instead})`);
    }
  }
  if (findings > 0)
    console.error('If it is a quotation or part of a story, add it to ALLOWED in scripts/check-words.ts.');
  return findings;
}

if (import.meta.main) process.exitCode = check() > 0 ? 1 : 0;
