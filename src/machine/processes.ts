import { execFileSync } from 'node:child_process';
import { procStat } from './proc-stat.ts';

/** Identifies a process, even across dsc commands. The start time distinguishes it from a later one with the same pid. */
export interface ProcessIdentity {
  pid: number;
  /** Letters, digits, and dashes; only compared for equality. */
  startedAt: string;
}

export type ProcessState = 'running' | 'stopped' | 'gone';

/** @returns the identity of a live process, or undefined if there's none with this pid */
export function identify(pid: number): ProcessIdentity | undefined {
  const found = inspect(pid);
  return found && found.state !== 'gone' ? { pid, startedAt: found.startedAt } : undefined;
}

/**
 * `stopped` means suspended by SIGSTOP. A zombie counts as gone, because it holds neither memory nor ports.
 */
export function processState(identity: ProcessIdentity): ProcessState {
  const found = inspect(identity.pid);
  return found && found.startedAt === identity.startedAt ? found.state : 'gone';
}

/**
 * Whether the process is still running. Never starts `ps`, so it's cheap enough to poll. Without /proc, a later process with
 * the same pid counts as the same one.
 */
export function stillRuns(identity: ProcessIdentity): boolean {
  if (process.platform === 'linux') return processState(identity) !== 'gone';
  try {
    return process.kill(identity.pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Signals the process and its group, if it's still the same process. */
export function signal(identity: ProcessIdentity, name: NodeJS.Signals): void {
  if (processState(identity) !== 'gone') signalGroup(identity.pid, name);
}

/**
 * Kills the rest of a dead process's group. Call it right after the process has ended, before its pid can be
 * reused.
 */
export function killOrphans(leader: number): void {
  signalGroup(leader, 'SIGKILL');
}

function signalGroup(leader: number, name: NodeJS.Signals): void {
  try {
    process.kill(-leader, name);
  } catch (error) {
    // The group is empty. On macOS, EPERM means that only zombies are left.
    if (!['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

function inspect(pid: number): { startedAt: string; state: ProcessState } | undefined {
  return process.platform === 'linux' ? inspectProc(pid) : inspectPs(pid);
}

/** If only the main thread is a zombie, the others are still dying, and the process still holds its ports. */
function inspectProc(pid: number): { startedAt: string; state: ProcessState } | undefined {
  const stat = procStat(pid);
  if (!stat) return undefined;
  const { state, threads, startedAt } = stat;
  const dying = state === 'Z' && threads > 1;
  return { state: dying ? 'running' : stateOf(state), startedAt };
}

function inspectPs(pid: number): { startedAt: string; state: ProcessState } | undefined {
  try {
    // The format of the start time depends on locale and time zone, which can differ between dsc commands.
    const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' };
    const line = execFileSync('ps', ['-o', 'state=,lstart=', '-p', String(pid)], {
      encoding: 'utf8',
      env,
    }).trim();
    return {
      state: stateOf(line[0] ?? ''),
      startedAt: line.slice(line.indexOf(' ')).trim().replace(/\W+/g, '-'),
    };
  } catch {
    return undefined;
  }
}

function stateOf(letter: string): ProcessState {
  if (letter === 'T' || letter === 't') return 'stopped';
  return letter === 'Z' || letter === 'X' || letter === '' ? 'gone' : 'running';
}
