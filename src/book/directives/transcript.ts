/**
 * A recorded terminal session: `book/transcripts/*.console`. A command after `$` is shown, so it has to work in every
 * shell. A command after `%` is for `sh`, and hidden. If there's a line in parentheses above it, the book shows that
 * line in its place, and then its output: `(Alice types: hello)`.
 */
export interface Transcript {
  name: string;
  /** The commands run in a fresh cluster with this session's complete solution. */
  session: number;
  steps: Step[];
}

export interface Step {
  command: string;
  /** Whether the book shows the step and its output, or it's only there as preparation. */
  shown: boolean;
  /** What the book shows instead of the command, with its parentheses. */
  caption?: string;
  /** Without a trailing newline. */
  output: string;
  /** From 1. */
  line: number;
}

/** Matches a step's caption. */
export const CAPTION = /^\(.+\)$/;

/** @throws Error with `file:line` if the session's number is missing */
export function parseTranscript(name: string, text: string): Transcript {
  const [head = '', ...lines] = text.split('\n');
  const session = Number(/^# session (\d+)$/.exec(head)?.[1]);
  if (!session) throw new Error(`${fileOf(name)}:1: the first line must be "# session <number>"`);
  const steps: Step[] = [];
  const captionAt = (index: number) =>
    CAPTION.test(lines[index] ?? '') && lines[index + 1]?.startsWith('% ') ? lines[index] : undefined;
  for (const [index, text] of lines.entries()) {
    if (captionAt(index)) continue;
    const [, mark, command] = /^([$%]) (.+)$/.exec(text) ?? [];
    const step = steps.at(-1);
    const caption = captionAt(index - 1);
    if (command)
      steps.push({
        command,
        shown: mark === '$' || Boolean(caption),
        ...(caption && { caption }),
        output: '',
        line: index + 2,
      });
    else if (step) step.output += `${text}\n`;
    else if (text !== '') throw new Error(`${fileOf(name)}:${index + 2}: output before the first command`);
  }
  for (const step of steps) step.output = step.output.trimEnd();
  return { name, session, steps };
}

/** The transcript as the text of its file. */
export function writeTranscript({ session, steps }: Transcript): string {
  const lines = steps.flatMap(({ command, shown, caption, output }) => [
    ...(caption ? [caption] : []),
    `${shown && !caption ? '$' : '%'} ${command}`,
    ...(shown && output ? [output] : []),
  ]);
  return `# session ${session}\n${lines.join('\n')}\n`;
}

/** The steps that the book shows. */
export function shownText({ steps }: Transcript): string {
  return steps
    .filter(({ shown }) => shown)
    .flatMap(({ command, caption, output }) => [caption ?? `$ ${command}`, ...(output ? [output] : [])])
    .join('\n');
}

/** The transcript's path in this package. */
export function fileOf(name: string): string {
  return `book/transcripts/${name}.console`;
}

/**
 * Details that change from run to run or from one language to the other, but don't matter: durations, times, ports,
 * generated ids, and how many elections a cluster went through, which a session token reflects.
 */
const VARIES: readonly [RegExp, string][] = [
  [/[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g, '<id>'],
  [/\b\d{2}:\d{2}:\d{2}\.\d{3}\b/g, '<time>'],
  [/\b1\d{12}(\.\d+)?\b/g, '<time>'],
  [/("uptimeMs": ?)\d+(\.\d+)?/g, '$1<ms>'],
  [/\b\d+(\.\d+)? (ms|s)\b/g, '<duration>'],
  [/(?<=, X-Session-Token: )\d+/g, '<index>'],
  [/(127\.0\.0\.1|localhost):\d+/g, '$1:<port>'],
];

/** Masks such details, so that two runs can be compared. */
export function mask(output: string): string {
  return VARIES.reduce((text, [pattern, name]) => text.replace(pattern, name), output.trimEnd());
}
