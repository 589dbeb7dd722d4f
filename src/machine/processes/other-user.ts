/** Runs other people's code under a user id of its own, so that it can't reach dsc's processes or files. */
import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { orUndefined } from '../or-undefined.ts';
import { isLinux } from '../system.ts';
import { until } from '../wait.ts';
import { identify } from './processes.ts';

/** Only root can, and only Linux lists a user's processes reliably. */
export const canSwitchUser = isLinux && process.getuid!() === 0;

/** Neither useradd nor systemd hands out these ids, and user namespaces still have them. */
const SPARE_IDS = [60_707, 61_184] as const;

/** Another such id, which `spareUser` never returns. So what this user installs, the others can only read. */
export const INSTALLING_USER = 60_706;

/** An id, for a user and a group, that no process has. */
export function spareUser(): number {
  const id = randomInt(...SPARE_IDS);
  return processesOf(id).length === 0 ? id : spareUser();
}

/** Gives up root's rights for good. */
export function becomeUser(id: number): void {
  process.setgroups!([]);
  process.setgid!(id);
  process.setuid!(id);
}

/** Writes a file with only this user's rights, because the user could have replaced it with a link. */
export function writeAsUser(id: number, file: string, content: Buffer): void {
  const write = `const file = process.argv[1];
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, fs.readFileSync(0));`;
  const limit = { timeout: 60_000, killSignal: 'SIGKILL' } as const;
  execFileSync(process.execPath, ['-e', write, file], { uid: id, gid: id, input: content, ...limit });
}

/** Kills what runs under an id from `spareUser`, even if it has left its process group. @throws if it keeps coming back */
export async function endProcessesOf(id: number): Promise<void> {
  const areGone = () => {
    const found = processesOf(id);
    for (const pid of found) {
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // It has ended by itself.
      }
    }
    return found.length === 0;
  };
  await until(areGone, { withinMs: 30_000, everyMs: 1, what: `the processes of user ${id} to end` });
}

function processesOf(id: number): number[] {
  const hasUser = (pid: number) =>
    orUndefined(() => readFileSync(`/proc/${pid}/status`, 'utf8'))?.includes(`\nUid:\t${id}\t`);
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.filter((pid) => hasUser(pid) && identify(pid));
}
