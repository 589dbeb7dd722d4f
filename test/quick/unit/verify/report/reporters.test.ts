import { JSDOM } from 'jsdom';
import { expect, test } from 'vitest';
import type { CheckInfo } from '../../../../../src/verify/check.ts';
import { junit } from '../../../../../src/verify/report/reporters.ts';
import type { VerifyResult } from '../../../../../src/verify/result.ts';
import { BROKEN, madeUpResult } from '../../../../support/outcomes.ts';

/** A failed check with this text in `seen`. */
function failing(seen: string): VerifyResult {
  const check: CheckInfo = { id: 'a', property: 'A property', chapter: '', hints: ['', ''] };
  return madeUpResult([check], { a: { ...BROKEN, seen } });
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
