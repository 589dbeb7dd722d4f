import { withSourcePlaces } from '../../machine/bundle/stack-traces.ts';
import { selfTest } from '../../machine/self-test.ts';
import { asUserError } from '../../machine/system-error.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import type { Context } from '../context.ts';
import { startFailures } from '../session/start-failures.ts';
import { type Page, paragraph } from './paragraph.ts';
import { shownPath } from './shown-path.ts';

export interface ErrorStyle extends Page {
  /** Paths in this folder are shown relative to it. */
  cwd: string;
  json: boolean;
  verbose: boolean;
}

/**
 * Renders an error for a person: what happened, why, and what to do. With `json`, it's one line for programs.
 * An unexpected error is reported as a bug in dsc, unless the machine or the installation is broken.
 */
export function renderError(thrown: unknown, style: ErrorStyle): string {
  const { paint, verbose } = style;
  const error = explain(thrown);
  if (style.json) return JSON.stringify({ error: fields(error) });
  const shown = (path: string) => shownPath(style.cwd, path);
  const lines =
    error instanceof NodeDidNotStart
      ? startFailures(error.failures, { ...style, shownPath: shown })
      : whatWhyFix(error, style);
  if (verbose) lines.push('', paint.dim(withSourcePlaces(stackOf(thrown))));
  return lines.join('\n');
}

function whatWhyFix(error: UserError, { paint, width }: Page): string[] {
  const lines = [paragraph(`${paint.red('✖')} `, error.message, width)];
  if (error.why) lines.push(paragraph('  Why: ', error.why, width));
  if (error.fix) lines.push(paragraph('  Fix: ', error.fix, width));
  return lines;
}

/** Shows an error on stderr. With `json`, as one line of JSON. */
export function showError(thrown: unknown, context: Context, json = false): void {
  const { verbose, paintError: paint, widthOfErrors: width } = context;
  const style: ErrorStyle = {
    json,
    verbose,
    paint,
    width,
    get cwd() {
      return context.cwd; // Read lazily, because it throws if the folder is gone.
    },
  };
  context.stderr.write(`${renderError(thrown, style)}\n`);
}

export function exitCodeOf(thrown: unknown): ExitCode {
  return explain(thrown).exitCode;
}

/** The loop draws the same error many times, and a self-test takes a while. */
const explained = new Map<unknown, UserError>();

function explain(thrown: unknown): UserError {
  const known = asUserError(thrown) ?? explained.get(thrown);
  if (known) return known;
  const [error = unforeseen(thrown)] = selfTest();
  explained.set(thrown, error);
  return error;
}

function fields(error: UserError): Record<string, string> {
  return {
    code: error.code,
    what: error.message,
    ...(error.why && { why: error.why }),
    ...(error.fix && { fix: error.fix }),
  };
}

function unforeseen(thrown: unknown): UserError {
  const message = thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown);
  return new UserError('This is a bug in dsc.', {
    code: 'internal',
    why: message,
    fix: 'Run it again with --verbose and report what it shows.',
    exitCode: ExitCode.internal,
    cause: thrown,
  });
}

function stackOf(thrown: unknown): string {
  if (!(thrown instanceof Error)) return String(thrown);
  const cause = thrown.cause === undefined ? '' : `\nCaused by: ${stackOf(thrown.cause)}`;
  return `${thrown.stack ?? thrown.message}${cause}`;
}
