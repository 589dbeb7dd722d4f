/**
 * Languages of fenced blocks that authors write by hand. Code from the solutions is included with `{{#code}}`
 * instead.
 */
const PLAIN = ['text', 'json', 'yaml', 'bash', 'console', 'dockerfile', 'http'];
const FRAGMENT = /^(typescript|python),fragment$/;

/** @param report called for each problem, with its line in the fence (0 is the opening line) */
export function checkFence(
  { info, code }: { info: string; code: string },
  report: (message: string, line: number) => void,
): void {
  if (info === 'typescript' || info === 'python') {
    report('show code from the solutions with {{#code}}, or mark deliberately wrong code as ",fragment"', 0);
  } else if (!PLAIN.includes(info) && !FRAGMENT.test(info)) {
    report(`a block can't be "${info}", only ${PLAIN.join(', ')}, or mermaid`, 0);
  }
  if (info !== 'console') return;
  const output = code.split('\n').findIndex((line) => line.trim() !== '' && !line.startsWith('$ '));
  if (output === -1) return;
  report('output that nobody checks: make it a transcript (book/transcripts/), or a text block', output + 1);
}
