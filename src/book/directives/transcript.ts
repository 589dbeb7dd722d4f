/**
 * A recorded terminal session: `book/transcripts/*.console`. Each command has a mark:
 * - `$` is shown, with its output. It has to work in every shell.
 * - `+` is preparation, which appears only in the instructions for repeating it. It has to work in every shell, too.
 * - `%` is for `sh`, so readers get the line above it instead. A caption, `(Alice types: hello)`, is shown with the
 *   command's output. A comment, `# Wait until node2 leads.`, is an instruction. Among the shown commands, it appears
 *   in parentheses. Only a wait that's too short for a person to notice needs neither.
 */
export interface Transcript {
  name: string;
  /** The commands run in a fresh cluster with this session's complete solution. */
  session: number;
  commands: RecordedCommand[];
}

interface RecordedCommand {
  command: string;
  mark: '$' | '+' | '%';
  /** What readers do instead of a hidden command. Markdown. */
  instruction?: string;
  /** Whether the book shows the command and its output, or it's only there as preparation. */
  shown: boolean;
  /** What the book shows instead of the command, with its parentheses. */
  caption?: string;
  /** Without a trailing newline. */
  output: string;
  /** From 1. */
  line: number;
}

/** Matches a command's caption. */
export const CAPTION = /^\(.+\)$/;

/** @throws Error with `file:line` if the session's number is missing */
export function parseTranscript(name: string, text: string): Transcript {
  const [head = '', ...lines] = text.split('\n');
  const session = Number(/^# session (\d+)$/.exec(head)?.[1]);
  if (!session) throw new Error(`${fileOf(name)}:1: the first line must be "# session <number>"`);
  const commands: RecordedCommand[] = [];
  const captionAt = (index: number) =>
    CAPTION.test(lines[index] ?? '') && lines[index + 1]?.startsWith('% ') ? lines[index] : undefined;
  const instructionAt = (index: number) =>
    lines[index + 1]?.startsWith('% ') ? /^# (.+)/.exec(lines[index] ?? '')?.[1] : undefined;
  for (const [index, text] of lines.entries()) {
    if (captionAt(index) || instructionAt(index)) continue;
    const [, mark, command] = /^([$+%]) (.+)$/.exec(text) ?? [];
    const recorded = commands.at(-1);
    const caption = captionAt(index - 1);
    const instruction = instructionAt(index - 1);
    if (command)
      commands.push({
        command,
        mark: mark as RecordedCommand['mark'],
        ...(instruction && { instruction }),
        shown: mark === '$' || Boolean(caption),
        ...(caption && { caption }),
        output: '',
        line: index + 2,
      });
    else if (recorded) recorded.output += `${text}\n`;
    else if (text !== '') throw new Error(`${fileOf(name)}:${index + 2}: output before the first command`);
  }
  for (const recorded of commands) recorded.output = recorded.output.trimEnd();
  return { name, session, commands };
}

/** The transcript as the text of its file. */
export function writeTranscript({ session, commands }: Transcript): string {
  const lines = commands.flatMap(({ command, mark, shown, caption, instruction, output }) => [
    ...(instruction ? [`# ${instruction}`] : []),
    ...(caption ? [caption] : []),
    `${mark} ${command}`,
    ...(shown && output ? [output] : []),
  ]);
  return `# session ${session}\n${lines.join('\n')}\n`;
}

/** The commands that the book shows, and from the first of those on, what a reader does in between. */
export function shownText({ commands }: Transcript): string {
  const lines = commands.slice(commands.findIndex(({ shown }) => shown)).flatMap((recorded) => {
    if (recorded.shown) return [recorded.caption ?? `$ ${recorded.command}`, recorded.output];
    return recorded.instruction ? `(${recorded.instruction.replaceAll('`', '')})` : [];
  });
  return lines.filter(Boolean).join('\n');
}

const FRESH_START = 'The first command replaces your nodes with empty ones that run our solution.';
const TIMING =
  'Paste each block as a whole, because a pause between two commands can change the result. So can a very busy computer. `npx dsc status` shows the nodes and their roles.';
const WHY_WIPE =
  "The restarts with `--wipe` set the nodes' timers so that we decide who leads. If another node wins, start over.";

/** Everything that a reader has to do to get the same output, and then their own code back, as Markdown. */
export function howToRepeat({ session, commands }: Transcript): string {
  const start = `npx dsc start session-${session}`;
  const parts = [FRESH_START];
  if (commands.length > 1) parts.push(TIMING);
  if (commands.some(({ mark, command }) => mark === '+' && command.includes('--wipe'))) parts.push(WHY_WIPE);
  let block = [`${start} --solution`];
  const endBlock = () => {
    if (block.length > 0) parts.push(['```bash', ...block, '```'].join('\n'));
    block = [];
  };
  for (const { mark, command, caption, instruction = withoutOutput(caption) } of commands) {
    if (mark !== '%') block.push(command);
    else if (instruction) {
      endBlock();
      parts.push(instruction);
    }
  }
  endBlock();
  parts.push(`Our solution keeps running afterward. To go back to your own code, run \`${start}\`.`);
  return parts.join('\n\n');
}

/** A caption that ends with a colon introduces output, which only the transcript itself has. */
function withoutOutput(caption: string | undefined): string | undefined {
  return caption?.replace(/:\)$/, ': see above.)');
}

/** Reads what follows the directive's name: `old-message`, or `old-message folded`. */
export function parseArgument(argument: string): { name: string; isFolded: boolean } {
  const [name = '', option] = argument.split(' ');
  return { name, isFolded: option === 'folded' };
}

/** The transcript's path in this package. */
export function fileOf(name: string): string {
  return `book/transcripts/${name}.console`;
}

/**
 * Details that change from run to run or from one language to the other, but don't matter: durations, times, ports,
 * generated ids, and how many elections a cluster went through, which `dsc chaos` lists, and a session token reflects.
 */
const VARIES: readonly [RegExp, string][] = [
  [/[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g, '<id>'],
  [/\b\d{2}:\d{2}:\d{2}\.\d{3}\b/g, '<time>'],
  [/\b1\d{12}(\.\d+)?\b/g, '<time>'],
  [/("uptimeMs": ?)\d+(\.\d+)?/g, '$1<ms>'],
  [/^ +[\d.]+ s {2}\S+ starts an election for term \d+\n/gm, ''],
  [/\b\d+(\.\d+)? (ms|s)\b/g, '<duration>'],
  [/(?<=, X-Session-Token: )\d+/g, '<index>'],
  [/(127\.0\.0\.1|localhost):\d+/g, '$1:<port>'],
];

/** Masks such details, so that two runs can be compared. */
export function mask(output: string): string {
  return VARIES.reduce((text, [pattern, name]) => text.replace(pattern, name), output.trimEnd());
}
