/**
 * What dsc says on stderr with `NODE_DEBUG=dsc*`. People paste these lines into bug reports, so they must never
 * contain a token, a password, or a variable's value.
 */
import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { type EventEmitter, errorMonitor } from 'node:events';
import { basename } from 'node:path';
import { debuglog } from 'node:util';

const LOGS = {
  runtime: debuglog('dsc-runtime'),
  program: debuglog('dsc-program'),
  docker: debuglog('dsc-docker'),
  lock: debuglog('dsc-lock'),
};

type Topic = keyof typeof LOGS;

/** The environment for a dsc whose stderr this one reads or saves. */
export const WITHOUT_DEBUG = { NODE_DEBUG: '' };

/** The first argument of these programs that isn't an option names a subcommand or a script. */
const TOOLS = /^(node|npm|python[\d.]*|uv|git|go|cargo|docker|mdbook)(\.exe|\.cmd)?$/i;

export function isDebugging(topic: Topic): boolean {
  return LOGS[topic].enabled;
}

/** Prints a line, with the seconds since dsc started. */
export function debug(topic: Topic, text: string): void {
  LOGS[topic]('%s s  %s', process.uptime().toFixed(3), text);
}

/**
 * Says that something begins, so that the log also shows what never ends.
 * @returns a function that says how it has ended, and how long it took
 */
export function debugStep(topic: Topic, what: string): (outcome: string) => void {
  const began = performance.now();
  debug(topic, `${what} ...`);
  return (outcome) => debug(topic, `${what}: ${outcome} after ${Math.round(performance.now() - began)} ms`);
}

/** Logs every program that this thread starts from now on, except with synchronous calls. Call it only once. */
export function debugPrograms(): void {
  if (!isDebugging('program')) return;
  subscribe('child_process', (message) => {
    const { process: child } = message as { process: ChildProcess };
    // Node announces a child before it has its arguments.
    process.nextTick(() => {
      const end = debugStep('program', programName(child.spawnargs ?? []));
      child.once('exit', (code, signal) => end(signal ?? `exit code ${code}`));
      (child as EventEmitter).once(errorMonitor, ({ code }: NodeJS.ErrnoException) => end(code ?? 'failed'));
    });
  });
}

/** A program, and a tool's subcommand or script: `npm install`. Any other argument could be a secret. */
export function programName([program = '', ...args]: readonly string[]): string {
  const operand = basename(args.find((word) => !word.startsWith('-')) ?? '');
  const isShown = TOOLS.test(basename(program)) && /^[\w.-]+$/.test(operand);
  return isShown ? `${program} ${operand}` : program;
}
