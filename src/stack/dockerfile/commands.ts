/** Splits a RUN instruction into commands, so that dsc can run them without a shell, even on Windows. */
import { posix } from 'node:path';
import type { PlacedInstruction } from './stages.ts';
import { expandWord, parseList, QUOTED, splitAssignment, type Variables } from './syntax.ts';

export interface Command {
  /** The program, and its arguments. */
  words: string[];
  /** An absolute path in the image. */
  workdir: string;
  env: Variables;
  /** The absolute paths that its output is redirected to. */
  outputs: string[];
}

export interface Script {
  commands: Command[];
  /** Whether it does more than run those commands in order until one fails: pipes, wildcards, loops, and so on. */
  needsShell: boolean;
}

const TOKEN = new RegExp(`#.*|&&|\\|\\||>+|[;\\n|&<()]|(?:${QUOTED}|[^\\s;|&<>()])+`, 'g');
const SEPARATOR = /^(&&|\|\||[;\n|&()])$/;
const ASSIGNMENT = /^\w+=/;
const BARE_VARIABLE = /^\$(\w+|\{[^}]*\})$/;
const BUILT_IN = /^(export|source|\.|if|for|while|until|case|exec|eval|exit|unset|umask|\[|\{|!)$/;

/** A build's output is always merged, so `2>&1` changes nothing. */
const MERGES_STREAMS = / 2>&1/g;

/** After `set -e`, a script ends at the first command that fails, as if they were joined by `&&`. */
const STOPS_AT_FAILURE = /^\s*set -[a-z]*e/m;

export function parseScript({ text, documents, workdir, variables }: PlacedInstruction): Script {
  const list = parseList(text);
  if (list) return { commands: [{ words: list, workdir, env: variables, outputs: [] }], needsShell: false };
  const document = /^<<\S+$/.test(text) ? documents[0] : undefined;
  const source = (document?.text ?? text).replaceAll('\\\n', '').trim();
  const tokens = (source.replace(MERGES_STREAMS, '').match(TOKEN) ?? []).filter(
    (token) => !token.startsWith('#'),
  );
  const commands: Command[] = [];
  let directory = workdir;
  for (const group of splitAtSeparators(tokens)) {
    const command = parseCommand(group, directory, variables);
    const [program, argument = '/'] = command.words;
    if (program === 'cd') directory = posix.resolve(directory, argument);
    else if (program !== 'set') commands.push(command);
  }
  const ignoresFailures =
    commands.length > 1 && tokens.some((token) => /^[;\n]$/.test(token)) && !STOPS_AT_FAILURE.test(source);
  const needsShell =
    ignoresFailures ||
    /^#!(?!.*sh\b)/.test(source) ||
    tokens.some(isShellSyntax) ||
    commands.some(({ words: [program] }) => program === undefined || BUILT_IN.test(program));
  return { commands, needsShell };
}

function splitAtSeparators(tokens: readonly string[]): string[][] {
  const groups: string[][] = [[]];
  for (const token of tokens) {
    if (SEPARATOR.test(token)) groups.push([]);
    else groups.at(-1)?.push(token);
  }
  return groups.filter((group) => group.length > 0);
}

function parseCommand(tokens: readonly string[], workdir: string, variables: Variables): Command {
  const env = { ...variables };
  const words: string[] = [];
  const outputs: string[] = [];
  for (const [index, token] of tokens.entries()) {
    const word = expandWord(token, variables);
    // The number in `2>` isn't an argument.
    const isRedirection = token.startsWith('>') || (/^\d$/.test(token) && tokens[index + 1]?.startsWith('>'));
    if (isRedirection) continue;
    if (tokens[index - 1]?.startsWith('>')) outputs.push(posix.resolve(workdir, word.replace(/^~/, '/root')));
    else if (words.length === 0 && ASSIGNMENT.test(token)) Object.assign(env, assigned(word));
    else if (BARE_VARIABLE.test(token)) words.push(...(word.match(/\S+/g) ?? []));
    else words.push(word);
  }
  return { words, workdir, env, outputs };
}

function assigned(word: string): Variables {
  return Object.fromEntries([splitAssignment(word)]);
}

function isShellSyntax(token: string): boolean {
  const unquoted = token.replace(new RegExp(QUOTED, 'g'), '');
  const substitutes = /`|\$\(/.test(token.replace(/'[^']*'/g, ''));
  return token !== '&&' && (substitutes || /^~|[|&<>()*?]/.test(unquoted));
}
