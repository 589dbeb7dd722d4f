import { readdir, readFile, readlink } from 'node:fs/promises';

/** A socket in state LISTEN, as described in proc(5): `0: 0100007F:5118 00000000:0000 0A ... 49085 1 ...` */
const LISTENING = /^\s*\d+: ([0-9A-F]+):([0-9A-F]{4}) \S+ 0A (?:\S+\s+){5}(\d+)/;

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
  if (process.platform !== 'linux') return undefined;
  const tables = ['tcp', 'tcp6'].map((name) => readFile(`/proc/${pid}/net/${name}`, 'utf8').catch(() => ''));
  const lines = (await Promise.all(tables)).flatMap((table) => table.split('\n'));
  return lines.flatMap((line) => {
    const [, host, port, inode] = LISTENING.exec(line) ?? [];
    return host && port && inode ? { address: `${readHost(host)}:${Number.parseInt(port, 16)}`, inode } : [];
  });
}

/** The inodes of the sockets that a process and its descendants have open. */
export async function openSockets(pid: number): Promise<Set<string>> {
  const folder = `/proc/${pid}/fd`;
  const files = await readdir(folder).catch(() => []);
  const targets = await Promise.all(files.map((file) => readlink(`${folder}/${file}`).catch(() => '')));
  const own = targets.flatMap((target) => /^socket:\[(\d+)\]$/.exec(target)?.[1] ?? []);
  const children = await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8').catch(() => '');
  const theirs = await Promise.all((children.match(/\d+/g) ?? []).map((child) => openSockets(Number(child))));
  return new Set([own, ...theirs].flatMap((inodes) => [...inodes]));
}

/** The kernel prints an address as little-endian 32-bit words. */
function readHost(hex: string): string {
  const bytes = Buffer.from(hex, 'hex').swap32();
  if (bytes.length === 4) return bytes.join('.');
  const words = Array.from({ length: 8 }, (_, index) => bytes.readUInt16BE(2 * index).toString(16));
  // URL shortens the address by leaving out zeros.
  return new URL(`http://[${words.join(':')}]`).hostname;
}
