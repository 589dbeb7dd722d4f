import type { CheckResult, VerifyResult } from '../verdict.ts';

/**
 * JUnit XML for continuous integration servers. `inconclusive` and `environment` are errors, not failures.
 */
export function junit(result: VerifyResult): string {
  const count = (verdicts: string[]) =>
    result.results.filter((check) => verdicts.includes(check.verdict)).length;
  const notRun = result.notRun.map((check) => ({ ...check, why: "an earlier check didn't pass" }));
  const skipped = [...notRun, ...result.notJudged];
  const cases = [
    ...result.results.map((check) => {
      const open = `  <testcase classname="session-${result.session}" name="${escapeXml(check.promise)}" time="${(check.ms / 1000).toFixed(3)}"`;
      if (check.verdict === 'pass') return `${open}/>`;
      const tag = check.verdict === 'fail' ? 'failure' : 'error';
      const message = check.failure?.seen ?? check.problem?.why ?? check.verdict;
      return `${open}>\n    <${tag} type="${check.verdict}" message="${escapeXml(message)}">${escapeXml(details(check).join('\n'))}</${tag}>\n  </testcase>`;
    }),
    ...skipped.map(
      (check) =>
        `  <testcase classname="session-${result.session}" name="${escapeXml(check.promise)}"><skipped message="${escapeXml(check.why)}"/></testcase>`,
    ),
  ];
  const tests = result.results.length + skipped.length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuite name="dsc session ${result.session}" tests="${tests}" failures="${count(['fail'])}" errors="${count(['inconclusive', 'environment'])}" skipped="${skipped.length}" time="${(result.ms / 1000).toFixed(3)}">`,
    ...cases,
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

function escapeXml(text: string): string {
  const entities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
  return text.replace(NOT_XML, '\u{FFFD}').replace(/[&<>"]/g, (char) => entities[char] ?? char);
}
