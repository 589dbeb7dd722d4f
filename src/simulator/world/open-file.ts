import { type StoredFile, writeAt } from './disk.ts';
import { nodeError, systemError } from './network.ts';

const EMPTY = Buffer.alloc(0);

/** A file that a program has opened, with its position. */
export class OpenFile {
  readonly file: StoredFile;
  /** Whether each write waits for the disk. */
  readonly syncs: boolean;
  readonly #flags: string;
  #position = 0;

  /** @param flags from `lettersOf` */
  constructor(file: StoredFile, flags: string) {
    this.file = file;
    this.#flags = flags;
    this.syncs = flags.includes('s');
  }

  /** Everything from the current position on. */
  rest(): Buffer {
    this.#require('<', 'EBADF', 'read');
    const rest = Buffer.from(this.file.content.subarray(this.#position));
    this.#position = this.file.content.length;
    return rest;
  }

  /** @returns how many bytes were read */
  read(target: Uint8Array, offset = 0, length = target.length - offset, position?: number | null): number {
    this.#require('<', 'EBADF', 'read');
    const from = position ?? this.#position;
    const bytes = this.file.content.subarray(from, from + length);
    target.set(bytes, offset);
    if (position == null) this.#position += bytes.length;
    return bytes.length;
  }

  /** @returns how many bytes were written */
  write(bytes: Uint8Array, position?: number | null): number {
    this.#require('>', 'EBADF', 'write');
    const { content } = this.file;
    const at = this.#flags.includes('a') ? content.length : (position ?? this.#position);
    writeAt(this.file, bytes, at);
    if (position == null) this.#position = at + bytes.length;
    if (this.syncs) this.sync();
    return bytes.length;
  }

  truncate(length = 0): void {
    this.#require('>', 'EINVAL', 'ftruncate');
    const missing = length - this.file.content.length;
    if (missing > 0) writeAt(this.file, Buffer.alloc(missing), this.file.content.length);
    else this.file.content = this.file.content.subarray(0, length);
  }

  sync(): void {
    this.file.synced = this.file.content;
  }

  #require(access: '<' | '>', code: string, syscall: string): void {
    if (!this.#flags.includes(access)) throw systemError(code, syscall);
  }
}

/** The flags of `open` as Linux numbers them, so that a seed means the same on every system. */
export const FLAGS = {
  O_CREAT: 64,
  O_EXCL: 128,
  O_TRUNC: 512,
  O_APPEND: 1024,
  O_DSYNC: 4096,
  O_SYNC: 1_052_672,
};

/**
 * Flags as letters: `r` must exist, `x` must not, `w` is emptied, `a` appends, `s` syncs each write, `<` can be read,
 * and `>` can be written.
 * @throws TypeError if Node has no such flags
 */
export function lettersOf(flags: string | number): string {
  if (typeof flags === 'number') {
    // O_CREAT is the opposite of `r`. The other bits follow it.
    const letters = [...'rx-wa-s'].filter((_, bit) => (flags ^ 64) & (64 << bit));
    return letters.join('') + ['<', '>', '<>'][flags & 3];
  }
  if (!/^(rs?|sr|wx?|xw|a[xs]?|[xs]a)\+?$/.test(flags))
    throw nodeError('ERR_INVALID_ARG_VALUE', `The argument 'flags' is invalid. Received '${flags}'`);
  return flags.endsWith('+') ? `${flags}<>` : flags + (flags.includes('r') ? '<' : '>');
}

export function newFile(): StoredFile {
  return { content: EMPTY, synced: EMPTY };
}
