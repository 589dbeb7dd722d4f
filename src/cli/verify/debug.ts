import { realpath, writeFile } from 'node:fs/promises';
import inspector from 'node:inspector';
import { join } from 'node:path';
import { serialize } from 'node:v8';
import { execa } from 'execa';
import { findFunction } from '../../course/derive/our-versions.ts';
import { courseLanguages, exerciseFile, type Language, languageOf } from '../../course/lessons/languages.ts';
import { readStatements } from '../../course/source/statements.ts';
import { programFile } from '../../machine/bundle/programs.ts';
import { createTemporaryFolder, readText, removeFolder } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import { printable } from '../../machine/printable.ts';
import { isolatingVariables, pythonEnvironment } from '../../machine/python.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { planVerify } from '../../session/plan.ts';
import { requireUsableCode } from '../../session/usable-code.ts';
import { ENVIRONMENT, firstModules } from '../../simulator/python/interpreter.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import type { Engine, Plan } from '../../verify/engine.ts';
import type { DebuggedCall } from '../../verify/functions/calling/debugged-call.ts';
import { prepareFunctions } from '../../verify/functions/calling/prepare-functions.ts';
import { forPython } from '../../verify/functions/calling/python-library.ts';
import { loadFunctions } from '../../verify/functions/load-functions.ts';
import type { Code } from '../../verify/pool/code.ts';
import { prepareCode } from '../../verify/pool/prepare.ts';
import { outcomeWords } from '../../verify/report/wording.ts';
import { firstToExplain, subjectOf, type VerifyResult } from '../../verify/result.ts';
import type { Context } from '../context.ts';
import { runInForeground } from '../program/interruption.ts';
import type { OptionsOf } from '../program/program.ts';
import { EXIT_CODES } from './present.ts';
import { type TypedCommand, typedCommand } from './typed-command.ts';
import { plainPage, verifySummary } from './verdict-text.ts';
import { wrongFunction } from './wrong-function.ts';

/** A breakpoint in the code of a statement, in either language. */
const BREAKPOINT = /\b(debugger\b|breakpoint\(|set_trace\()/;

const COMMANDS = 'n: next line, s: step in, c: continue, p x: print x, l: list, q: quit';

/**
 * Finds the call that shows a function's failure, and runs it again with the terminal attached. It saves nothing
 * and takes no lock, so it can run beside other commands. It doesn't use `context.signal`, because Ctrl-C belongs to
 * the debugger.
 * @throws UserError if only checks are named
 */
export async function debug(
  options: OptionsOf<'verify'>,
  context: Context,
  engine: Engine,
): Promise<ExitCode> {
  const plan = await planVerify(options, context.cwd);
  if (!plan.solution) await requireUsableCode(plan.target);
  const { lesson, code } = plan.target;
  const typed = typedCommand(options, plan);
  if (plan.functions.length === 0) throw notAFunction(plan, typed);
  const failedId = plan.failure?.id;
  const functions = plan.functions.toSorted((a, b) => Number(b.id === failedId) - Number(a.id === failedId));
  const source = { ...plan.target, languages: courseLanguages(plan.target.languages) };
  const calls: Plan = { ...plan, functions, checks: [], phases: 'virtual' };
  const client = { signal: new AbortController().signal };
  let verified = await engine.verify({ ...calls, allowsBreakpoints: true }, client);
  // If no result is wrong, look for a call that reaches one of the learner's breakpoints instead.
  const isRight = !verified.failed?.call;
  if (isRight && source.languages.includes('python')) verified = await engine.verify(calls, client);
  await engine.close();
  const call = verified.failed?.call;
  const first = firstToExplain(verified.result.results);
  if (!call || first?.outcome.kind !== 'wrong-function')
    return nothingToDebug(verified.result, plan, typed, context);

  const failure = first.outcome;
  const { testCase, language } = call;
  const folder = await realpath(code[language]);
  const isInEditor = Boolean(language === 'python' ? context.env.DSC_CALL_FILE : inspector.url());
  const stop = isInEditor ? undefined : await firstLine(subjectOf(first), source, language, folder);
  const ending = ['', ...wrongFunction(failure, [], Infinity, context)];
  if (isRight) ending.push('  Apart from that, dsc found nothing wrong with it.');
  if (isRight) context.say(`Running a call of ${first.id}.`);
  else context.say('Repeating this failure:', ...outcomeWords(failure), '');
  if (isInEditor) context.say('To stop at a line, click to the left of its number, and start again.');
  else context.say(`It stops at ${stop ? `the first line of ${stop.name}` : 'your breakpoints'}.`, COMMANDS);
  context.print('');
  await context.written();
  const modules =
    language === 'python'
      ? firstModules(folder, lesson.system)
      : (await prepareFunctions(await prepareCode(source))).modules!;
  await runCall({ testCase, folder, modules, stop }, language, ending, context);
  return ExitCode.checksFailed;
}

function nothingToDebug(
  result: VerifyResult,
  { whole, functions, target }: Plan,
  typed: TypedCommand,
  context: Context,
): ExitCode {
  if (result.verdict === 'pass') {
    const names = functions.map(({ id }) => id).join(', ');
    const finding = whole ? 'All your functions work' : `dsc found nothing wrong with ${names}`;
    context.say(`${finding}, so there's no failing call to debug.`);
    return ExitCode.ok;
  }
  context.say("There's no failing call to debug yet.");
  const page = { ...plainPage(context), ...typed, whole };
  context.print(...verifySummary(result, target.lesson, page));
  return EXIT_CODES[result.verdict];
}

function notAFunction({ checks: [check] }: Plan, { command }: TypedCommand): UserError {
  const subject = check?.stage ? 'A stage' : check?.id;
  return new UserError(`${subject} needs a whole cluster, and --debug runs a single call.`, {
    code: 'not-a-function',
    why: 'For a check, add prints to your code. Its report shows them, and so does dsc replay.',
    fix: check?.stage ? command : `${command} --debug finds a function that fails.`,
    exitCode: ExitCode.usage,
  });
}

/** @returns where a function begins; undefined if the learner's code has breakpoints of its own */
async function firstLine(
  id: string,
  { lesson, languages }: Code,
  language: Language,
  folder: string,
): Promise<DebuggedCall['stop']> {
  const functions = await loadFunctions(lesson.number, languageOf(languages, 0));
  const sources = new Map<string, string>();
  for (const path of functions.map(({ file }) => exerciseFile(file, language)))
    sources.set(path, (await readText(join(folder, path))) ?? '');
  const named = functions.find((each) => each.id === id)!;
  const found = findFunction(sources, named, language);
  const statements = [...sources.values()].flatMap((text) => readStatements(text, language));
  if (!found || statements.some(({ code }) => BREAKPOINT.test(code))) return undefined;
  return { name: found.name, line: found.line, path: join(folder, exerciseFile(named.file, language)) };
}

/** Runs a call, and then prints `ending`. If `.vscode/debug_dsc.py` has started dsc, it does both itself. */
async function runCall(
  call: DebuggedCall,
  language: Language,
  ending: string[],
  context: Context,
): Promise<void> {
  const dsc = packagePath('python');
  const pythonCall = { ...call, testCase: forPython(call.testCase), epoch: EPOCH / 1_000, dsc };
  if (language === 'python' && context.env.DSC_CALL_FILE) {
    const text = printable(`${ending.join('\n')}\n`, context.paint.level > 0);
    return writeFile(context.env.DSC_CALL_FILE, JSON.stringify({ ...pythonCall, ending: text }));
  }
  const { program, args, ...settings } =
    language === 'python'
      ? {
          program: await pythonEnvironment(() => {}, call.folder),
          args: ['-u', '-m', 'simulation.debugging'],
          cwd: dsc,
          env: { ...isolatingVariables(), ...ENVIRONMENT },
        }
      : { program: process.execPath, args: [programFile('debugged-call')], cwd: call.folder };
  const file = join(createTemporaryFolder('debug'), 'call');
  await runInForeground(async (interrupted) => {
    // A Ctrl-C that comes before the process exists has to end it, too. In pdb, Ctrl-C only leads to the prompt.
    const onCtrlC = language === 'typescript' && { cancelSignal: interrupted };
    await writeFile(file, language === 'python' ? JSON.stringify(pythonCall) : serialize(call));
    await execa(program, [...args, file], { ...settings, ...onCtrlC, stdio: 'inherit', reject: false });
    await removeFolder(join(file, '..'));
  });
  context.print(...ending);
}
