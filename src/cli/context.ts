import { Chalk, type ChalkInstance } from 'chalk';
import { printable } from '../machine/printable.ts';
import { paragraph } from './output/paragraph.ts';
import { Interruption } from './program/interruption.ts';

/** A command's environment. */
export interface Context {
  /** The folder that the command works in. */
  readonly cwd: string;
  /** Where the user's shell is, so paths are shown from here. It's `cwd`, unless the command has entered an incident. */
  readonly shellFolder: string;
  env: NodeJS.ProcessEnv;
  stdin: NodeJS.ReadStream;
  /** For the terminal's size, and for moving the cursor. Text goes through `print`, or at least `printable`. */
  stdout: NodeJS.WritableStream;
  /** Like `print`, this writes control characters as text. */
  stderr: { write(text: string): void };
  /**
   * Whether prompts and animations work: stdin, stdout, and stderr are capable terminals, and this isn't CI.
   */
  isTTY: boolean;
  /**
   * Columns of stdout's terminal. Infinity if there's none or its width is unknown, so that lines don't wrap.
   */
  width: number;
  /** The same for stderr. */
  widthOfErrors: number;
  /** Colors for stdout. Leaves text unchanged if color isn't wanted. */
  paint: ChalkInstance;
  /** Colors for stderr. */
  paintError: ChalkInstance;
  /** Whether to show every check of `dsc verify`, and where an error came from. */
  verbose: boolean;
  /** Whether a program reads the output. It then expects only errors on stderr, as JSON. */
  json: boolean;
  /**
   * Aborts when the command should end early. Once a command has used this, it has to clean up and end on its
   * own.
   */
  readonly signal: AbortSignal;
  /** Writes lines to stdout without wrapping them. Control characters become text: see `printable`. */
  print(...lines: string[]): void;
  /** Writes sentences to stdout, each on a line of its own that wraps at the terminal's width. */
  say(...sentences: string[]): void;
  /**
   * Waits until all output has been written. @throws BrokenPipe, or any other error that occurred meanwhile
   */
  written(): Promise<void>;
}

/** The parts of Node's `process` that a context is made from. */
type Process = Pick<NodeJS.Process, 'cwd' | 'env'> &
  Record<'stdout' | 'stderr', NodeJS.WriteStream> &
  Pick<Context, 'stdin'>;

/** The context of the running process, which also handles its signals. */
export function processContext(): Context {
  return createContext(process, new Interruption(process.stdout, process.stderr));
}

/** A context with this folder, environment, and output. */
export function createContext(
  { cwd, env, stdin, stdout, stderr }: Process,
  interruption: Pick<Context, 'signal' | 'written'>,
): Context {
  // A terminal of unknown width reports 0, and can't show animations.
  const canMove = stdout.columns > 0 && env.TERM !== 'dumb' && !isCI(env);
  const paint = new Chalk({ level: colorLevel(env, stdout.isTTY) });
  const paintError = new Chalk({ level: colorLevel(env, stderr.isTTY) });
  const print = (...lines: string[]) =>
    void stdout.write(printable(lines.map((line) => `${line}\n`).join(''), paint.level > 0));
  return {
    get cwd() {
      return cwd(); // Throws if the folder was removed.
    },
    get shellFolder() {
      return cwd();
    },
    env,
    stdin,
    stdout,
    stderr: { write: (text) => void stderr.write(printable(text, paintError.level > 0)) },
    isTTY: Boolean(stdin.isTTY && stdout.isTTY && stderr.isTTY) && canMove,
    get width() {
      return stdout.columns || Infinity;
    },
    get widthOfErrors() {
      return stderr.columns || Infinity;
    },
    paint,
    paintError,
    verbose: false,
    json: false,
    get signal() {
      return interruption.signal;
    },
    print,
    say(...sentences) {
      print(...sentences.map((sentence) => paragraph('', sentence, this.width)));
    },
    written: () => interruption.written(),
  };
}

/** Overrides some fields of a context. `changes` inherits the rest, so `width` still follows the terminal's size. */
export function changed(context: Context, changes: Partial<Context>): Context {
  return Object.setPrototypeOf(changes, context);
}

/** Whether a person can read the output and press keys, even if the terminal can't move its cursor. */
export function hasKeyboard({ stdin, stdout, env }: Context): boolean {
  return Boolean(stdin.isTTY && (stdout as NodeJS.WriteStream).isTTY) && !isCI(env);
}

/** CI servers set CI=true or CI=1. People can disable it with CI=false. */
function isCI({ CI }: NodeJS.ProcessEnv): boolean {
  return Boolean(CI) && CI !== 'false' && CI !== '0';
}

/**
 * Returns 1 for the 16 basic colors, which follow the terminal's theme, or 0 for none. NO_COLOR and
 * FORCE_COLOR override what dsc detects.
 */
export function colorLevel(env: NodeJS.ProcessEnv, isTTY: boolean | undefined): 0 | 1 {
  if (env.NO_COLOR) return 0;
  if (env.FORCE_COLOR !== undefined) return env.FORCE_COLOR === '0' || env.FORCE_COLOR === 'false' ? 0 : 1;
  return isTTY && env.TERM !== 'dumb' ? 1 : 0;
}
