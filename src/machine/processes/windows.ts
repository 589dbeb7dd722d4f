import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { cacheFolder } from '../files/cache-folder.ts';
import { withPreload } from './preload.ts';
import type { ProcessControl, ProcessIdentity } from './process-control.ts';
import { Access, listProcesses, type WindowsProcess, withProcess } from './windows-api.ts';

/** Windows has no signals, so exit codes stand in for them, as in a shell: 128 plus the signal's number. */
const KILLED = 128 + constants.signals.SIGKILL;
const SIGNALS: Record<number, string> = { [KILLED]: 'SIGKILL', [128 + constants.signals.SIGTERM]: 'SIGTERM' };

/** How long to wait for a killed process to release its files and ports, ms. */
const ENDS_WITHIN_MS = 2_000;

const TO_INSPECT = Access.query | Access.queryLimited | Access.wait;

/**
 * Windows has no process groups, so this finds a process's descendants by their parents. It can kill and
 * suspend any program, but it has no SIGTERM. Instead, Node and Python load a small module first
 * (sigterm-preload.ts, python/preload). That module creates a file with its pid as the name, and raises
 * SIGTERM inside the process when dsc deletes the file.
 */
export const windows: ProcessControl = {
  inspect: (pid) =>
    withProcess(pid, TO_INSPECT, (found) => {
      const startedAt = String(found.createdAt());
      if (found.hasEnded(0)) return { startedAt, state: 'gone' };
      return { startedAt, state: found.isSuspended() ? 'paused' : 'running' };
    }),
  async memoryOf(leaders) {
    const all = listProcesses();
    const bytesOf = ({ pid }: ProcessIdentity) =>
      withProcess(pid, TO_INSPECT, (found) => found.memory()) ?? 0;
    return leaders.map((leader) => familyOf(leader, all).reduce((sum, member) => sum + bytesOf(member), 0));
  },
  stoppable(environment) {
    mkdirSync(sigtermFolder(), { recursive: true });
    return withPreload('sigterm-preload', { ...environment, DSC_SIGTERM_FOLDER: sigtermFolder() });
  },
  kill(leader) {
    const family = familyOf(leader);
    forEach(family, Access.terminate, (member) => {
      member.terminate(KILLED);
      member.hasEnded(ENDS_WITHIN_MS);
    });
    for (const file of sigtermFiles(family)) rmSync(file, { force: true });
  },
  pause: (leader) => forEach(familyOf(leader), Access.suspendResume, (member) => member.suspend()),
  resume: (leader) => forEach(familyOf(leader), Access.suspendResume, (member) => member.resume()),
  askToStop(leader) {
    // The leader can be a launcher, such as a virtual environment's python.exe. Then its child is the main process.
    const main = sigtermFiles(familyOf(leader)).find(existsSync);
    if (main) rmSync(main, { force: true });
    return main !== undefined;
  },
  ending(reported) {
    const signal = SIGNALS[reported.exitCode ?? 0];
    return signal ? { exitCode: null, signal } : reported;
  },
};

/** Makes a process end together with this one. @returns a function that undoes that */
export function tie(pid: number): (() => void) | undefined {
  return withProcess(pid, Access.setQuota | Access.terminate, (found) => found.tie());
}

/** A process and its descendants. The process itself might have ended. */
function familyOf(leader: ProcessIdentity, all = listProcesses()): ProcessIdentity[] {
  const owner = windows.inspect(leader.pid);
  // Windows reuses pids quickly. Whatever has this one now is a stranger, and so are its children.
  if (owner && owner.startedAt !== leader.startedAt) return [];
  const children = all.flatMap(({ pid, parent }) => {
    const { startedAt = '' } = (parent === leader.pid && pid !== parent && windows.inspect(pid)) || {};
    // An older process is the child of one that had the same pid earlier.
    return Number(startedAt) >= Number(leader.startedAt) ? familyOf({ pid, startedAt }, all) : [];
  });
  return [leader, ...children];
}

function forEach(family: ProcessIdentity[], access: number, act: (member: WindowsProcess) => void): void {
  for (const { pid, startedAt } of family) {
    withProcess(
      pid,
      access | TO_INSPECT,
      (member) => String(member.createdAt()) === startedAt && act(member),
    );
  }
}

function sigtermFolder(): string {
  return cacheFolder('sigterm');
}

function sigtermFiles(family: ProcessIdentity[]): string[] {
  return family.map(({ pid }) => join(sigtermFolder(), String(pid)));
}
