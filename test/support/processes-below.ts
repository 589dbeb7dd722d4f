import { readdirSync, readlinkSync } from 'node:fs';

/** The pids of all processes whose working directory is in a folder, such as a workspace's nodes and proxy. */
export function processesBelow(folder: string): string[] {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.filter((pid) => {
    try {
      return readlinkSync(`/proc/${pid}/cwd`).startsWith(`${folder}/`);
    } catch {
      return false;
    }
  });
}
