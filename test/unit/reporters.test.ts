import { JSDOM } from 'jsdom';
import { expect, test } from 'vitest';
import { junit } from '../../src/verify/report/reporters.ts';
import type { VerifyResult } from '../../src/verify/verdict.ts';

/** A failed check with this text in `seen`. */
function failing(seen: string): VerifyResult {
  const failure = {
    expected: 'text',
    seen,
    evidence: [],
    timeline: { began: 0, participants: [], rows: [], earlier: 0 },
  };
  const check = {
    id: 'a',
    promise: 'A promise',
    chapter: '',
    hints: ['', ''] as [string, string],
    attempts: 1,
    facts: [],
    ms: 1,
  };
  return {
    session: 1,
    title: 'A session',
    runtime: 'process',
    languages: ['ts'],
    seed: 1,
    verdict: 'fail',
    ms: 1,
    patience: 1,
    results: [{ ...check, verdict: 'fail', failure: { ...failure, output: [] } }],
    acts: [],
    needLive: [],
    passed: false,
    notJudged: [],
  };
}

test('JUnit reports are well-formed XML, whatever a node prints', () => {
  const parser = new new JSDOM().window.DOMParser();
  const messageOf = (seen: string) => {
    const xml = Buffer.from(junit(failing(seen))).toString('utf8');
    const failure = parser.parseFromString(xml, 'application/xml').querySelector('failure');
    return failure?.getAttribute('message');
  };
  expect(messageOf('a "quoted" <tag> & 🦜')).toBe('a "quoted" <tag> & 🦜');
  const codes = [
    0, 8, 9, 10, 0xb, 0x1f, 0x7f, 0xd7ff, 0xd800, 0xdbff, 0xdc00, 0xdfff, 0xe000, 0xfffd, 0xfffe, 0xffff,
  ];
  for (const code of codes) {
    expect(messageOf(`[${String.fromCharCode(code)}]`), `U+${code.toString(16)}`).toMatch(/^\[[\s\S]\]$/);
  }
});
