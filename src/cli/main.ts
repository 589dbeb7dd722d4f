import { CommanderError } from 'commander';
import { cacheNotice } from '../machine/files/cache-folder.ts';
import { moduleExtension } from '../machine/package-root.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import { type Context, processContext } from './context.ts';
import { BrokenPipe } from './program/interruption.ts';
import { buildProgram } from './program/program.ts';
import { mentionOtherVersion } from './session/upgrade.ts';

/**
 * Errors that mean a command ended early: Ctrl-C in a prompt or during its work, or a reader that closed the
 * pipe.
 */
const INTERRUPTED = new Set(['ExitPromptError', 'AbortError', BrokenPipe.name]);

/** These commands ask about an upgrade themselves, or don't use the course folder. */
const SAYS_NO_VERSION = new Set(['start', 'next', 'reset', 'completion']);

/** What every file in `commands/` exports. */
interface CommandModule {
  run(options: Record<string, unknown>, context: Context): Promise<ExitCode>;
}

/**
 * Runs the command that was typed.
 * @param argv the words after `dsc`
 * @returns the exit code; nothing is thrown
 */
export async function main(argv: readonly string[]): Promise<ExitCode> {
  const context = processContext({ verbose: argv.includes('--verbose') });
  const words = argv.filter((word) => word !== '--verbose');
  let exitCode: ExitCode = ExitCode.ok;
  const dispatch = async (command: string, options: Record<string, unknown>) => {
    if (process.versions.pnp) throw underYarn();
    if (!SAYS_NO_VERSION.has(command) && !options.json) await mentionOtherVersion(context);
    const { run } = await loadCommand(command);
    exitCode = await run(options, context);
  };
  try {
    if (words.length === 0) await dispatch('menu', {});
    else await buildProgram(dispatch).parseAsync(words, { from: 'user' });
    await context.written().catch(forgiveReader);
    return exitCode;
  } catch (thrown) {
    return await fail(thrown, words, context);
  } finally {
    const notice = cacheNotice();
    if (notice !== undefined) context.stderr.write(`${notice}\n`);
  }
}

function underYarn(): UserError {
  return new UserError("dsc can't run with yarn dlx or Yarn's Plug'n'Play.", {
    code: 'yarn-pnp',
    why: 'Your nodes need its files on the disk, even after this command ends. Yarn keeps them in ZIP files, and dlx deletes those.',
    fix: 'Use npx, which comes with Node.js, instead of yarn dlx.',
  });
}

/** With `dsc logs -f | head -1`, the reader closes the pipe, which isn't an error. */
function forgiveReader(error: unknown): void {
  if (!(error instanceof BrokenPipe)) throw error;
}

function loadCommand(name: string): Promise<CommandModule> {
  return import(
    new URL(`./commands/${name}${moduleExtension}`, import.meta.url).href
  ) as Promise<CommandModule>;
}

/** The only place where errors are shown. */
async function fail(thrown: unknown, words: readonly string[], context: Context): Promise<ExitCode> {
  if (thrown instanceof CommanderError && thrown.exitCode === 0) return ExitCode.ok;
  const failure = await context.written().then(
    () => undefined,
    (error: unknown) => error,
  );
  // What ended the command matters more than the errors that followed.
  const cause = failure ?? thrown;
  const interrupted = cause instanceof Error && INTERRUPTED.has(cause.name);
  if (interrupted || (context.signal.aborted && failure === undefined)) {
    context.stderr.write('Interrupted. Your files are untouched.\n');
    return ExitCode.interrupted;
  }
  const error = cause instanceof CommanderError ? await wrongUse(cause, words) : cause;
  const { exitCodeOf, showError } = await import('./output/error.ts');
  showError(error, context, words.includes('--json'));
  return exitCodeOf(error);
}

/**
 * Rewords Commander's message: `error: unknown option '--jsn'`, sometimes followed by
 * `(Did you mean --json?)`.
 */
async function wrongUse(error: CommanderError, words: readonly string[]): Promise<UserError> {
  const [what = '', suggestion] = error.message.replace(/^error: /, '').split('\n');
  const [command] = words.filter((word) => !word.startsWith('-'));
  let fix = suggestion?.replace(/^\(|\)$/g, '') ?? ['dsc', command, '--help'].filter(Boolean).join(' ');
  if (error.code === 'commander.unknownCommand') {
    const { suggestCommand } = await import('./program/suggest-command.ts');
    const meant = suggestCommand(
      buildProgram(async () => {}),
      words,
    );
    fix = meant ? `Did you mean: ${meant}` : 'dsc --help shows all commands.';
  }
  return new UserError(`${what[0]?.toUpperCase()}${what.slice(1).replace(/\.?$/, '.')}`, {
    code: error.code
      .replace('commander.', 'usage-')
      .replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
    fix,
    exitCode: ExitCode.usage,
    cause: error,
  });
}
