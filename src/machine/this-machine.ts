import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { hostname } from 'node:os';

let known: string | undefined;

/**
 * Tells this machine from others that share a folder or a Docker engine with it. The host name is only the last resort,
 * because on a Mac, it can change with the network.
 * @returns a hash, because the system's own id is confidential
 */
export function machineId(): string {
  known ??= hash('sha256', `dsc ${systemId() || hostname()} ${containerId()}`).slice(0, 12);
  return known;
}

function systemId(): string | undefined {
  try {
    if (process.platform === 'linux') return readFileSync('/etc/machine-id', 'utf8').trim();
    if (process.platform !== 'darwin') return undefined;
    const platform = execFileSync('/usr/sbin/ioreg', ['-rd1', '-c', 'IOPlatformExpertDevice']);
    return /"IOPlatformUUID" = "(.+)"/.exec(platform.toString())?.[1];
  } catch {
    // Many containers have none.
    return undefined;
  }
}

/** Containers of one image can have the same `/etc/machine-id`, but Docker creates this file along with each one. */
function containerId(): number {
  return statSync('/.dockerenv', { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
