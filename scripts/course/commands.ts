/** Gives the dsc commands in the course's texts to dsc's own parsers. `check-commands.ts` is about shells. */
import { globSync, readFileSync } from 'node:fs';
import { PassThrough } from 'node:stream';
import { CommanderError } from 'commander';
import { buildProgram, type CommandName, type OptionsOf } from '../../src/cli/program/program.ts';
import type { Lesson } from '../../src/course/lessons/lesson.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import {
  loadLesson,
  loadLessons,
  parseSession,
  sessionFolder,
  sessionNumber,
} from '../../src/course/lessons/sessions.ts';
import { composeFile, serviceNames } from '../../src/course/workspace/compose-folder.ts';
import { FROM_SCRATCH } from '../../src/course/workspace/track.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { UserError } from '../../src/machine/user-error.ts';
import { withNpx } from '../../src/observe/model/with-npx.ts';
import { parseItems } from '../../src/scenario/request-items.ts';
import { ROLES } from '../../src/scenario/scenario.ts';
import { parseChaosStep } from '../../src/session/faults/chaos-step.ts';
import { refuseUnusedOptions } from '../../src/session/faults/inject-fault.ts';
import { findCheck } from '../../src/session/find-check.ts';
import { parseSettings } from '../../src/session/settings.ts';
import { unknownNode } from '../../src/stack/faults/fault-arguments.ts';
import { type Command, commandsOn, learnersPages } from '../check-commands.ts';

type Written = Pick<Command, 'text' | 'line' | 'isInline'>;

type Parsed = { [Name in CommandName]: OptionsOf<Name> & { name: Name } }[CommandName];

/** In a sentence without backticks, a command ends with punctuation, or before one of these words. */
const IN_PROSE = /npx dsc .*?(?=[.,:;](?:\s|['"`]|$)|['`)]|",?$| (?:and|or|to|shows?)\b(?!=)|$)/g;

/** Each session's nodes, including those that its step "deploy it" adds. */
const NODES = new Map<number, string[]>();
for (const lesson of await loadLessons()) {
  const services = await serviceNames(composeFile(packagePath(), lesson));
  NODES.set(lesson.number, lesson.deployIt?.nodes ?? services);
}

/** Every command must work in the session that its text belongs to. In other texts, any session will do. */
export async function checkCommands(): Promise<Problem[]> {
  const lessons = await loadLessons();
  const others = globSync(['lessons/**/*.{ts,yaml,md}', '{compose,examples}/*/README.md'], {
    cwd: packagePath(),
  });
  const problems: Problem[] = [];
  for (const path of [...learnersPages(), ...others]) {
    const file = path.replaceAll('\\', '/');
    const source = readFileSync(packagePath(file), 'utf8');
    const own = lessons.filter((lesson) => belongsTo(lesson, file));
    for (const command of file.endsWith('.md') ? commandsOn(source) : commandsInLesson(source)) {
      const refusal = await refusalOf(command, own.length > 0 ? own : lessons);
      if (refusal) problems.push({ file, line: command.line, message: `${command.text}: ${refusal}` });
    }
  }
  return problems;
}

/** @returns why dsc refuses the command; undefined if one of the sessions accepts it, or if it isn't for dsc */
export async function refusalOf(
  { text, isInline }: Omit<Written, 'line'>,
  lessons: readonly Lesson[],
): Promise<string | undefined> {
  const words = wordsOf(text);
  if (words.length === 0) return undefined;
  const hasPlaceholder = /<[a-z ]+>|\.\.\.|\$/.test(text);
  const dispatch = async (name: CommandName, options: object) => {
    if (hasPlaceholder) return;
    await Promise.any(lessons.map((lesson) => checkArguments({ ...options, name } as Parsed, lesson)));
  };
  const unread = new PassThrough();
  try {
    await buildProgram(dispatch, { stdout: unread, stderr: unread }).parseAsync(words, { from: 'user' });
    return undefined;
  } catch (thrown) {
    const error: unknown = thrown instanceof AggregateError ? thrown.errors[0] : thrown;
    if (error instanceof UserError) return error.message;
    if (!(error instanceof CommanderError)) throw error;
    // A sentence can be about a command, as in "`npx dsc call` sends a request".
    const isMention = isInline && words.slice(1).every((word) => word.startsWith('--'));
    if ((isMention || hasPlaceholder) && /missing|invalidArgument/i.test(error.code)) return undefined;
    return error.exitCode === 0 ? undefined : error.message;
  }
}

function belongsTo({ number, system, chapters }: Lesson, file: string): boolean {
  const pages = chapters.map((page) => `book/src/${page}`);
  return [`lessons/${sessionFolder(number)}/`, `lessons/${system}/`, ...pages].some((start) =>
    file.startsWith(start),
  );
}

/** The commands in a quiz, or in the strings of a TypeScript file. */
function commandsInLesson(source: string): Written[] {
  return source.split('\n').flatMap((row, index): Written[] => {
    const line = index + 1;
    if (/^\s*(\/\/|\/?\*)/.test(row)) return [];
    const whole = /^\s+command: (npx .*)/.exec(row)?.[1];
    if (whole) return [{ text: whole, line, isInline: false }];
    return (withNpx(row).match(IN_PROSE) ?? []).map((text) => ({ text, line, isInline: true }));
  });
}

/** The words that a shell would pass to dsc. */
function wordsOf(command: string): string[] {
  const typed = /npx dsc (.*?)(?: [|>&]|;|$)/.exec(command)?.[1] ?? '';
  const words = typed.match(/(?:"[^"]*"|'[^']*'|<[a-z ]+>|\S)+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2').replaceAll('{n}', '1'));
}

/** @throws UserError if the session lacks a node, a setting, or a check that the command names */
async function checkArguments(command: Parsed, current: Lesson): Promise<void> {
  const started = command.name === 'start' && command.session;
  const lesson = started ? await loadLesson(parseSession(started)) : current;
  const file = composeFile(packagePath(), lesson);
  const nodes = NODES.get(lesson.number)!;
  if ('set' in command) await parseSettings(command.set ?? [], file);
  if ('node' in command && command.node && !nodes.includes(command.node))
    throw unknownNode(command.node, nodes);
  if (command.name === 'call') parseItems(command.items);
  if (command.name === 'chaos') {
    const { fault, args } = command;
    refuseUnusedOptions(fault, args, command);
    if (['random', 'kill-leader', 'kill leader'].includes([fault, ...args].join(' '))) return;
    parseChaosStep(fault, args, lesson.withoutLeader ? nodes : [...nodes, ...ROLES]);
  }
  for (const id of checksNamed(command)) {
    await findCheck(id, lesson.number).catch(() => findCheck(id, lesson.number, 'typescript', FROM_SCRATCH));
  }
}

function checksNamed(command: Parsed): string[] {
  if (command.name === 'hint' || command.name === 'replay') return command.check ? [command.check] : [];
  if (command.name !== 'verify') return [];
  const words = [command.session ?? [], command.check, command.only ?? []].flat();
  return words.flatMap((word) => word.split(',')).filter((word) => sessionNumber(word) === undefined);
}
