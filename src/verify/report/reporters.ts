import { type CheckResult, standingOf, type VerifyResult } from '../verdict.ts';

/**
 * JUnit XML for continuous integration servers, with one test case for each promise. `inconclusive` and
 * `environment` are errors, not failures, and so is a promise that the code keeps from being judged.
 */
export function junit({ session, results, notJudged, ms }: VerifyResult): string {
  const cases = [
    ...results.map((check) => {
      const { verdict, failure, problem } = check;
      const tag = verdict === 'pass' ? undefined : verdict === 'fail' ? 'failure' : 'error';
      const message = failure?.seen ?? problem?.why ?? verdict;
      return { ...check, tag, type: standingOf(check), message, text: details(check).join('\n') };
    }),
    ...notJudged.map(({ promise, reason, why, next = '' }) => {
      const tag = reason === 'code' ? 'error' : 'skipped';
      return { promise, ms: 0, tag, type: 'inconclusive', message: why, text: next };
    }),
  ];
  const count = (wanted: string) => cases.filter(({ tag }) => tag === wanted).length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuite name="dsc session ${session}" tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${(ms / 1000).toFixed(3)}">`,
    ...cases.map(({ promise, ms, tag, type, message, text }) => {
      const open = `  <testcase classname="session-${session}" name="${escapeXml(promise)}" time="${(ms / 1000).toFixed(3)}"`;
      if (!tag) return `${open}/>`;
      if (tag === 'skipped') return `${open}><skipped message="${escapeXml(message)}"/></testcase>`;
      return `${open}>\n    <${tag} type="${type}" message="${escapeXml(message)}">${escapeXml(text)}</${tag}>\n  </testcase>`;
    }),
    '</testsuite>',
    '',
  ].join('\n');
}

function details(check: CheckResult): string[] {
  if (check.failure) {
    const { expected, seen, evidence } = check.failure;
    return [`expected: ${expected}`, `seen: ${seen}`, ...evidence.map((row) => `evidence: ${row}`)];
  }
  return check.problem ? [`why: ${check.problem.why}`, `next: ${check.problem.next}`] : [];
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
