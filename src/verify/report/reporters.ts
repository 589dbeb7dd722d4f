/** Machine-readable reports: JSON and JUnit XML. */

import type { Outcome } from '../outcome.ts';
import { isFailure, isNotJudged, statusOf, verdictOf } from '../outcome.ts';
import type { CheckResult, VerifyResult } from '../result.ts';
import { evidenceOf, outcomeWords } from './wording.ts';

/** What `--json` prints. Each result also has its outcome in one word, so that a script doesn't need to know every kind. */
export function toJson(result: VerifyResult) {
  const results = result.results.map((check) => ({ ...check, verdict: statusOf(check.outcome) }));
  return { ...result, results };
}

/** JUnit XML for continuous integration servers, with one test case for each check. */
export function junit({ session, results, ms }: VerifyResult): string {
  const count = (tag: string) => results.filter(({ outcome }) => junitTag(outcome) === tag).length;
  const counts = `tests="${results.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuite name="dsc session ${session}" ${counts} time="${inSeconds(ms)}">`,
    ...results.map((check) => testCase(check, session)),
    '</testsuite>',
    '',
  ].join('\n');
}

const TAGS = { pass: 'passed', fail: 'failure', inconclusive: 'error', environment: 'error' } as const;

function junitTag(outcome: Outcome): 'passed' | 'failure' | 'error' | 'skipped' {
  const verdict = verdictOf(outcome);
  return verdict === undefined || isNotJudged(outcome, 'not-reached') ? 'skipped' : TAGS[verdict];
}

function testCase({ property, ms, outcome, stage }: CheckResult, session: number): string {
  const open = `  <testcase classname="session-${stage?.fromSession ?? session}" name="${escapeXml(property)}" time="${inSeconds(ms)}"`;
  const tag = junitTag(outcome);
  if (tag === 'passed') return `${open}/>`;
  const words = outcomeWords(outcome);
  const message = escapeXml(
    isFailure(outcome) && outcome.kind !== 'wrong-function' ? outcome.seen : words.join(' '),
  );
  if (tag === 'skipped') return `${open}><skipped message="${message}"/></testcase>`;
  const text = escapeXml([...words, ...evidenceOf(outcome)].join('\n'));
  return `${open}>\n    <${tag} type="${statusOf(outcome)}" message="${message}">${text}</${tag}>\n  </testcase>`;
}

function inSeconds(ms: number): string {
  return (ms / 1000).toFixed(3);
}

/**
 * Characters that XML 1.0 can't contain, even escaped: most control characters, unpaired surrogates, U+FFFE,
 * and U+FFFF. XML allows the other control characters, but the report might be shown in a terminal.
 */
const NOT_XML = /[^\t\n\r\u{20}-\u{7E}\u{A0}-\u{D7FF}\u{E000}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

/** Makes any text safe for an element or a quoted attribute. */
export function escapeXml(text: string): string {
  const entities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
  return text.replace(NOT_XML, '\u{FFFD}').replace(/[&<>"]/g, (char) => entities[char] ?? char);
}
