/**
 * Makes sure that the commands for learners work as printed in PowerShell 5.1, cmd, zsh, and bash: in the README, the
 * book, the quizzes, and dsc's own messages. Part of `npm run lint`. test/matrix/platforms/shells.test.ts gives the commands
 * that pass to real shells.
 */
import { globSync, readFileSync } from 'node:fs';
import { packagePath } from '../src/machine/package-root.ts';
import { withNpx } from '../src/observe/model/with-npx.ts';

/** At most this share of the commands in the book's blocks and transcripts may need a Unix shell. */
const UNIX_SHARE = 1 / 20;

/** What a section says if one of its commands needs one. */
const NOTE = /Unix\s+shell/;

/**
 * A word that every shell reads alike. Commas, brackets, braces, and `?` need double quotes. `|` and `&` aren't safe
 * even there, because PowerShell removes the quotes before it calls npx.cmd. The reader replaces `<token>`.
 */
const WORD = /(?:[\p{L}\p{N}_./:=%-]|"[^"$`\\!|&^<>%]+"|<[a-z ]+>)+/u.source;
const PORTABLE = new RegExp(`^(?:npx|npm|node|git|cd|docker)(?: (?!=|--(?: |$))${WORD})*$`, 'u');

/** Tells a command in a sentence from other code, such as `MODE=ap` or `curl -d`. */
const INLINE =
  /^(?:[A-Z_\d]+=\S+ )*(?:(?:np[xm]|docker\S*|git|cd|export|unset|echo|kill|p?grep|sudo|while|for \w+ in) |curl .*(?:localhost|:\/\/))/;

export interface Command {
  text: string;
  /** Starts at 1. */
  line: number;
  /** Whether it's in a sentence or a table, rather than in a block or a transcript. */
  isInline: boolean;
  /** Whether its section says that it needs a Unix shell. */
  hasNote: boolean;
}

export interface Finding {
  line: number;
  message: string;
}

export function isPortable(command: string): boolean {
  return PORTABLE.test(command);
}

/** The commands on a Markdown page. Those of a transcript have the line of its directive. */
export function commandsOn(page: string): Command[] {
  const parts =
    /^(?<heading>#+ .*)|^ *```(?<info>.*)\n(?<block>[\s\S]*?)^ *```|\{\{#transcript (?<name>[\w-]+)\}\}|`(?<span>[^`]+)`/gm;
  const matches = [...page.matchAll(parts)];
  const headings = matches.filter(({ groups }) => groups!.heading).map(({ index }) => index);
  return matches.flatMap(({ groups, index }) => {
    const { info = 'text', block = '', name, span } = groups!;
    const section = page.slice(
      headings.findLast((at) => at < index),
      headings.find((at) => at > index),
    );
    const line = page.slice(0, index).split('\n').length;
    const found = (text: string, below = 0) => ({
      text,
      line: line + below,
      isInline: Boolean(span),
      hasNote: NOTE.test(section),
    });
    const inline = span?.replace(/\s+/g, ' ');
    if (inline) return INLINE.test(inline) || withNpx(inline) !== inline ? found(inline) : [];
    if (name)
      return (
        read(`book/transcripts/${name}.console`)
          .match(/(?<=^[$+] ).*/gm)
          ?.map((text) => found(text)) ?? []
      );
    if (!['', 'console', 'sh', 'bash'].includes(info)) return [];
    return block
      .split('\n')
      .flatMap((text, at) => (text.trim() ? found(text.trim().replace(/^\$ /, ''), at + 1) : []));
  });
}

/** What's wrong with a command. */
export function problemOf({ text, hasNote }: Pick<Command, 'text' | 'hasNote'>): string | undefined {
  const unquoted = text.replace(/"[^"]*"|'[^']*'/g, '""');
  if (unquoted.includes('&&')) return "PowerShell 5.1 doesn't know &&: use two lines";
  if (/\s#/.test(unquoted)) return 'zsh and cmd pass a comment on as arguments: explain it in the text';
  if (withNpx(unquoted) !== unquoted || text === 'dsc') return "dsc isn't on PATH: write npx dsc";
  if (isPortable(text) || hasNote) return undefined;
  return 'write it for every shell (dsc call, --set, double quotes), or say "Unix shell" in this section';
}

/** Finds commands in the strings of a TypeScript file that work only in some shells. `asTyped` adds the `npx`. */
export function findInCode(code: string): Finding[] {
  const unixOnly =
    /&&(?= |$)|\s# |^curl -.*\$\{\}|[A-Z_\d]+=\S+ (?:npx|dsc|docker) |dsc (?:call|chaos)(?: \S*[^\s,.:])*? (?:'|"?\w+\|)/;
  return code.split('\n').flatMap((text, index) => {
    if (/^\s*(\/\/|\/?\*)/.test(text)) return [];
    const literals = text
      .replace(/\$\{(?:[^{}]|\{[^{}]*\})*\}/g, () => '$' + '{}')
      .matchAll(/(['"`])((?:\\.|(?!\1).)*)\1/g);
    return [...literals]
      .filter(([, , inside]) => /\b(dsc|np[xm]|docker|git|cd|curl) /.test(inside!) && unixOnly.test(inside!))
      .map(([literal]) => ({ line: index + 1, message: `${literal} doesn't work in every shell` }));
  });
}

/** The README and the book's pages, from the package's root. */
export function learnersPages(): string[] {
  return filesLike('README.md', 'book/src/**/*.md');
}

function filesLike(...patterns: string[]): string[] {
  return globSync(patterns, { cwd: packagePath() }).sort();
}

function read(file: string): string {
  return readFileSync(packagePath(file), 'utf8');
}

function check(): string[] {
  const problems: string[] = [];
  const judge = (file: string, command: Pick<Command, 'text' | 'hasNote' | 'line'>) => {
    const problem = problemOf(command);
    if (problem) problems.push(`${file}:${command.line}: ${command.text}\n  ${problem}`);
  };
  for (const file of [...learnersPages(), ...filesLike('{compose,examples}/*/README.md')]) {
    for (const command of commandsOn(read(file))) judge(file, command);
  }
  for (const file of filesLike('lessons/*/chapters/*.yaml')) {
    for (const [index, line] of read(file).split('\n').entries()) {
      const text = /^\s+command: (.*)/.exec(line)?.[1];
      if (text) judge(file, { text, line: index + 1, hasNote: false });
    }
  }
  for (const file of filesLike('src/**/*.{ts,tsx}', 'lessons/**/*.ts')) {
    problems.push(...findInCode(read(file)).map(({ line, message }) => `${file}:${line}: ${message}`));
  }
  // The Compose files' READMEs don't count, because they're about doing without dsc.
  const commands = learnersPages()
    .flatMap((file) => commandsOn(read(file)))
    .filter(({ isInline }) => !isInline);
  const all = commands.length;
  const unix = commands.filter(({ text }) => !isPortable(text)).length;
  if (unix > all * UNIX_SHARE)
    problems.push(`${unix} of ${all} commands need a Unix shell, which is more than one in twenty`);
  return problems;
}

if (import.meta.main) {
  const problems = check();
  for (const problem of problems) console.error(problem);
  process.exitCode = problems.length > 0 ? 1 : 0;
}
