import { globSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** The pids of all processes whose working directory is in a folder, such as a workspace's nodes and wire. */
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

/** The pids of a process's children, of their children, and so on. Linux only. */
export function descendantsOf(pid: number): number[] {
  try {
    const lists = globSync(`/proc/${pid}/task/*/children`).map((file) => readFileSync(file, 'utf8'));
    const children = (lists.join(' ').match(/\d+/g) ?? []).map(Number);
    return children.flatMap((child) => [child, ...descendantsOf(child)]);
  } catch {
    // It has just ended.
    return [];
  }
}
