import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chapterPages } from '../../book/pages/list-pages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { packagePath } from '../../machine/package-root.ts';
import { ExitCode } from '../../machine/user-error.ts';
import { renderEntries } from '../commands/list.ts';
import type { Context } from '../context.ts';
import { asTyped } from '../output/as-typed.ts';
import { paragraph } from '../output/paragraph.ts';
import { renderTable } from '../output/table.ts';
import { runInForeground } from '../program/interruption.ts';
import { commandLine } from '../program/program.ts';
import { mayReplaceNodes } from '../session/replace-nodes.ts';
import { type CourseEntry, courseEntries, courseFinished, entryAfter } from './course-entries.ts';
import { describeSituation, findSituation, type Situation } from './situation.ts';

/** An entry of the menu. */
interface Choice {
  name: string;
  /** What it does, shown next to the name. */
  does: string;
  /** The equivalent command. */
  command: string;
  /** What to watch for, shown before and after the command. */
  watch?: string;
  /** By default, runs the command. */
  act?: () => Promise<unknown>;
}

/** The menu of `dsc` without a command. It comes back after each action until the learner exits. */
export async function showMenu(context: Context): Promise<ExitCode> {
  try {
    for (;;) {
      const entries = await courseEntries(context.cwd);
      const situation = await findSituation(context.cwd);
      if (situation) {
        context.print(...describeSituation(situation, context), '');
        const current = entries.find((entry) => entry.current)!;
        if (current.state === 'passed' && !entryAfter(entries, current.number)) {
          context.print(...(await courseFinished(context)), '');
        }
        const choices = await choicesFor(situation, current, entries, context);
        const preferred = current.state === 'passed' ? 'Next' : 'Verify';
        if (!(await pick('What next?', choices, 'Exit', context, preferred))) return ExitCode.ok;
      } else {
        context.print('Ten sessions, from single messages to Raft. If in doubt, start with the first.', '');
        if (!(await pickSession(entries, 'Exit', context))) return ExitCode.ok;
        // The course folder is elsewhere, and dsc start has already said how to get there.
        if (!(await findWorkspace(context.cwd))) return ExitCode.ok;
      }
      context.print('');
    }
  } catch (error) {
    // Ctrl-C in a prompt.
    if ((error as Error).name === 'ExitPromptError') return ExitCode.interrupted;
    throw error;
  }
}

async function choicesFor(
  { lesson, nodes, verdicts }: Situation,
  current: CourseEntry,
  entries: readonly CourseEntry[],
  context: Context,
): Promise<Choice[]> {
  const choices: Choice[] = [
    { name: 'Verify', does: 'find out which promises your code keeps', command: commandLine('verify') },
    { name: 'Watch', does: 'verify again after every save', command: commandLine('verify', { watch: true }) },
  ];
  if (verdicts.includes('fail') || verdicts.includes('unwritten')) {
    choices.push({
      name: 'Hint',
      does: 'help with the first check that failed',
      command: commandLine('hint'),
    });
  }
  choices.push(
    await chapterChoice('Read', 'book', current, context),
    await chapterChoice('Quiz', 'quiz', current, context),
  );
  if (nodes) {
    const act = () => pick('Break what?', faultChoices(lesson), 'Back', context);
    choices.push({
      name: 'Break something',
      does: 'and see what your nodes do',
      command: commandLine('chaos'),
      act,
    });
  } else {
    const command = startCommand(lesson.number);
    choices.push({ name: 'Start the nodes', does: `for session ${lesson.number}`, command });
  }
  const next = entryAfter(entries, lesson.number);
  if (next) {
    const act = () => startSession(next, context);
    choices.push({
      name: 'Next',
      does: `session ${next.number}: ${next.title}`,
      command: commandLine('next'),
      act,
    });
  }
  if (nodes)
    choices.push({ name: 'Stop', does: 'the nodes, and keep your files', command: commandLine('stop') });
  const act = () => pickSession(entries, 'Back', context);
  return [
    ...choices,
    { name: 'Other sessions', does: 'and your progress', command: commandLine('list'), act },
  ];
}

/** Opens the session's chapter, or a menu if it has several. */
async function chapterChoice(
  name: string,
  command: 'book' | 'quiz',
  { chapters }: CourseEntry,
  context: Context,
): Promise<Choice> {
  const choices = (await chapterPages(chapters)).map(({ number, title }) => ({
    name: `Chapter ${number}`,
    does: title,
    command: commandLine(command, { chapter: String(number) }),
  }));
  const [only, ...others] = choices;
  if (only && others.length === 0) return { ...only, name, does: `chapter ${chapters[0]}, ${only.does}` };
  return {
    name,
    does: `chapters ${new Intl.ListFormat('en').format(chapters.map(String))}`,
    command: commandLine(command),
    act: () => pick('Which chapter?', choices, 'Back', context),
  };
}

function faultChoices({ tryNext, withoutLeader }: Lesson): Choice[] {
  return [
    {
      name: 'Live view',
      does: 'see your nodes; keys kill, pause, and cut them off',
      command: commandLine('top'),
    },
    { name: 'Exercises', does: 'what the book asks you to break', command: commandLine('exercise') },
    ...tryNext.map(({ command, watch }) => ({
      name: command.replace(/^dsc (chaos )?/, ''),
      does: '',
      command,
      watch,
    })),
    ...(withoutLeader
      ? [
          {
            name: 'kill-leader',
            does: 'kill the node that matters most',
            command: commandLine('chaos', { fault: 'kill-leader' }),
          },
        ]
      : []),
    { name: 'heal', does: 'undo everything except kills', command: commandLine('chaos', { fault: 'heal' }) },
  ];
}

async function pickSession(
  entries: readonly CourseEntry[],
  leave: string,
  context: Context,
): Promise<boolean> {
  const rows = renderEntries(entries, context);
  const choices = entries.map((entry, index) => ({
    name: rows[index]!,
    does: '',
    command: startCommand(entry.number),
    act: () => startSession(entry, context),
  }));
  const current = entries.find((entry) => entry.current);
  const next = entryAfter(entries, current?.number ?? 0);
  return pick('Which session?', choices, leave, context, rows[entries.indexOf(next ?? entries[0]!)]);
}

function startCommand(session: number): string {
  return commandLine('start', { session: `session-${session}` });
}

async function startSession(entry: CourseEntry, context: Context): Promise<void> {
  if (await mayReplaceNodes(entry, context)) await runCommand(startCommand(entry.number), context);
}

/**
 * Shows a menu and runs the selected entry.
 * @param leave the name of the last entry, which does nothing
 * @param preferred the name of the entry that's selected first
 * @returns false if the learner chose `leave`
 */
async function pick(
  message: string,
  choices: readonly Choice[],
  leave: string,
  context: Context,
  preferred?: string,
): Promise<boolean> {
  const { default: inquirer } = await import('inquirer');
  const names = renderTable(choices.map(({ name, does }) => [name, context.paint.dim(does)]));
  const { picked } = await inquirer.prompt<{ picked: number }>([
    {
      type: 'select',
      name: 'picked',
      message,
      default: Math.max(
        0,
        choices.findIndex(({ name }) => name === preferred),
      ),
      pageSize: choices.length + 1,
      choices: [
        ...choices.map(({ command, watch }, value) => ({
          name: names[value]!,
          value,
          short: asTyped(command),
          description: watch ? paragraph('', watch, context.width) : asTyped(command),
        })),
        { name: leave, value: -1 },
      ],
    },
  ]);
  const choice = choices[picked];
  if (!choice) return false;
  await (choice.act ? choice.act() : runCommand(choice.command, context));
  if (choice.watch) context.print('', paragraph('', choice.watch, context.width));
  return true;
}

/** Runs a command as if it had been typed. Ctrl-C ends only that command. */
async function runCommand(command: string, { cwd }: Context): Promise<void> {
  const words = [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, word]) => quoted ?? word!).slice(1);
  const program = [packagePath('bin', 'dsc.js'), ...words];
  await runInForeground(() => once(spawn(process.execPath, program, { cwd, stdio: 'inherit' }), 'exit'));
}
