import { type StoredFile, writeAt } from './disk.ts';

const EMPTY = Buffer.alloc(0);

/** A file that a program has opened, with its position. */
export class OpenFile {
  readonly file: StoredFile;
  /** Whether each write waits for the disk. */
  readonly syncs: boolean;
  readonly #appends: boolean;
  #position = 0;

  constructor(file: StoredFile, flags: string) {
    this.file = file;
    this.#appends = flags.includes('a');
    this.syncs = flags.includes('s');
  }

  /** Everything from the current position on. */
  rest(): Buffer {
    const rest = Buffer.from(this.file.content.subarray(this.#position));
    this.#position = this.file.content.length;
    return rest;
  }

  /** @returns how many bytes were read */
  read(target: Uint8Array, offset = 0, length = target.length - offset, position?: number | null): number {
    const from = position ?? this.#position;
    const bytes = this.file.content.subarray(from, from + length);
    target.set(bytes, offset);
    if (position == null) this.#position += bytes.length;
    return bytes.length;
  }

  /** @returns how many bytes were written */
  write(bytes: Uint8Array, position?: number | null): number {
    const { content } = this.file;
    const at = this.#appends ? content.length : (position ?? this.#position);
    writeAt(this.file, bytes, at);
    if (position == null) this.#position = at + bytes.length;
    if (this.syncs) this.sync();
    return bytes.length;
  }

  truncate(length = 0): void {
    const missing = length - this.file.content.length;
    if (missing > 0) writeAt(this.file, Buffer.alloc(missing), this.file.content.length);
    else this.file.content = this.file.content.subarray(0, length);
  }

  sync(): void {
    this.file.synced = this.file.content;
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

/** Flags as letters: `r` must exist, `x` must not, `w` is emptied, `a` appends, and `s` syncs each write. */
export function lettersOf(flags: string | number): string {
  if (typeof flags === 'string') return flags;
  // O_CREAT is the opposite of `r`. The other bits follow it.
  return [...'rx-wa-s'].filter((_, bit) => (flags ^ 64) & (64 << bit)).join('');
}

export function newFile(): StoredFile {
  return { content: EMPTY, synced: EMPTY };
}
