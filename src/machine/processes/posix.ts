import { execFile, execFileSync, type SpawnOptions, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { isLinux } from '../system.ts';
import type { ProcessControl, ProcessIdentity, ProcessState } from './process-control.ts';

/** Linux and macOS: each background process leads a process group, which stands in for a container. */
export const posix: ProcessControl = {
  inspect: isLinux ? inspectProc : inspectPs,
  ...(!isLinux && { exists }),
  memoryOf: isLinux ? async (leaders) => leaders.map(memoryInProc) : memoryInPs,
  stoppable: (environment) => environment,
  kill: ({ pid }) => signal(-pid, 'SIGKILL'),
  pause: ({ pid }) => signal(-pid, 'SIGSTOP'),
  resume: ({ pid }) => signal(-pid, 'SIGCONT'),
  askToStop({ pid }) {
    signal(pid, 'SIGTERM');
    return true;
  },
  ending: (reported) => reported,
};

/** A command that becomes this one once it has read a line, with the same process id. Without a line, it exits. */
export function heldBack(command: readonly string[], options: SpawnOptions): readonly string[] {
  const program = command[0]!;
  const isFound =
    isAbsolute(program) || spawnSync('/bin/sh', ['-c', 'command -v "$0"', program], options).status === 0;
  // `spawn` then reports that it's missing.
  if (!isFound) return command;
  // A shell drops a variable whose name it couldn't use, such as `server.port`.
  const dropped = Object.entries(options.env ?? {}).filter(([name]) => !/^[a-z_]\w*$/i.test(name));
  const restored = dropped.length > 0 ? ['env', ...dropped.map((pair) => pair.join('='))] : [];
  return ['/bin/sh', '-c', 'read -r _ && exec "$@" </dev/null', 'sh', ...restored, ...command];
}

/** @param target a process's id, or for its whole group, the negative of that */
function signal(target: number, name: NodeJS.Signals): void {
  try {
    process.kill(target, name);
  } catch (error) {
    // They're gone. On macOS, EPERM means that only zombies are left.
    if (!['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

/** Whether any process has this id, even a zombie. */
export function exists(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** See proc(5). */
function inspectProc(pid: number): ReturnType<ProcessControl['inspect']> {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // Starts at field 3. Field 2 is the name, which is in parentheses and can contain spaces.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const letter = fields[0] ?? '';
    const threads = Number(fields[17]);
    const startedAt = fields[19] ?? '';
    // If only the main thread is a zombie, the others are still dying, and the process still holds its ports.
    return { state: letter === 'Z' && threads > 1 ? 'running' : stateOf(letter), startedAt };
  } catch {
    // There's no such process, or it's ending right now.
    return undefined;
  }
}

/** For systems without /proc, such as macOS. */
export function inspectPs(pid: number): ReturnType<ProcessControl['inspect']> {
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
    // `ps` fails if there's no such process.
    return undefined;
  }
}

/** Leaves out files, which nodes share. */
function memoryInProc({ pid }: ProcessIdentity): number {
  try {
    const kilobytes =
      readFileSync(`/proc/${pid}/status`, 'utf8').match(/(?<=^(RssAnon|VmSwap):\s+)\d+/gm) ?? [];
    return kilobytes.reduce((sum, each) => sum + Number(each) * 1024, 0);
  } catch {
    return 0;
  }
}

export async function memoryInPs(leaders: readonly ProcessIdentity[]): Promise<number[]> {
  const args = ['-o', 'pid=,rss=', '-p', leaders.map(({ pid }) => pid).join()];
  // `ps` fails if there's no such process.
  const table = await new Promise<string>((resolve) => execFile('ps', args, (_, stdout) => resolve(stdout)));
  return leaders.map(({ pid }) => Number(new RegExp(`^ *${pid} +(\\d+)`, 'm').exec(table)?.[1] ?? 0) * 1024);
}

function stateOf(letter: string): ProcessState {
  if (letter === 'T' || letter === 't') return 'paused';
  return letter === 'Z' || letter === 'X' || letter === '' ? 'gone' : 'running';
}
