import { readdir, readFile, readlink } from 'node:fs/promises';
import { isLinux } from './system.ts';

/** A socket in state LISTEN, as described in proc(5): `0: 0100007F:5118 00000000:0000 0A ... 49085 1 ...` */
const LISTENING = /^\s*\d+: ([0-9A-F]+):([0-9A-F]{4}) \S+ 0A (?:\S+\s+){5}(\d+)/;

/** How much of a command line is shown, in characters. */
const LONGEST_COMMAND = 60;

const IPV4_MAPPED = '00000000000000000000ffff';

export interface ListeningSocket {
  /** `127.0.0.1:3000` */
  address: string;
  inode: string;
}

/**
 * The listening TCP sockets in a process's network namespace; none if the process has ended.
 * @returns undefined on any system other than Linux
 */
export async function listeningSockets(pid: number): Promise<ListeningSocket[] | undefined> {
  if (!isLinux) return undefined;
  const tables = ['tcp', 'tcp6'].map((name) => readFile(`/proc/${pid}/net/${name}`, 'utf8').catch(() => ''));
  const lines = (await Promise.all(tables)).flatMap((table) => table.split('\n'));
  return lines.flatMap((line) => {
    const [, host, port, inode] = LISTENING.exec(line) ?? [];
    return host && port && inode ? { address: `${readHost(host)}:${Number.parseInt(port, 16)}`, inode } : [];
  });
}

/** The inodes of the sockets that a process and its descendants have open. Skips those that end, or aren't ours. */
export async function openSockets(pid: number): Promise<Set<string>> {
  const folder = `/proc/${pid}/fd`;
  const files = await readdir(folder).catch(() => []);
  const targets = await Promise.all(files.map((file) => readlink(`${folder}/${file}`).catch(() => '')));
  const own = targets.flatMap((target) => /^socket:\[(\d+)\]$/.exec(target)?.[1] ?? []);
  const children = await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8').catch(() => '');
  const theirs = await Promise.all((children.match(/\d+/g) ?? []).map((child) => openSockets(Number(child))));
  return new Set([own, ...theirs].flatMap((inodes) => [...inodes]));
}

/** Whether a process runs in this container. False if the engine runs on another machine, or in a virtual one. */
export async function isInContainer(pid: number, containerId: string): Promise<boolean> {
  return (await readFile(`/proc/${pid}/cgroup`, 'utf8').catch(() => '')).includes(containerId);
}

/**
 * Describes the program that's listening on a local TCP port: `process 4711 (python3 -m http.server)`.
 * @returns undefined if there is none, if it belongs to another user, or if this machine has no lsof
 */
export async function listenerOn(port: number): Promise<string | undefined> {
  const { execa } = await import('execa');
  const ask = async (program: string, ...args: string[]) =>
    (await execa(program, args, { reject: false })).stdout?.split('\n')[0];
  const pid = await ask('lsof', '-nPt', `-iTCP:${port}`, '-sTCP:LISTEN');
  const command = pid && (await ask('ps', '-o', 'args=', '-p', pid));
  return command && `process ${pid} (${command.slice(0, LONGEST_COMMAND)})`;
}

/** The kernel prints an address as little-endian 32-bit words. */
function readHost(hex: string): string {
  const bytes = Buffer.from(hex, 'hex').swap32();
  if (bytes.length === 4) return bytes.join('.');
  // A JVM listens on an IPv4 address with an IPv6 socket (RFC 4291, section 2.5.5.2).
  if (bytes.toString('hex', 0, 12) === IPV4_MAPPED) return bytes.subarray(12).join('.');
  const words = Array.from({ length: 8 }, (_, index) => bytes.readUInt16BE(2 * index).toString(16));
  // URL shortens the address by leaving out zeros.
  return new URL(`http://[${words.join(':')}]`).hostname;
}
