/** How long the disk takes to confirm a write, ms. */
const SYNC_MS = [0.3, 3] as const;

/** A file. Only its synced content is guaranteed to survive a crash. */
export interface StoredFile {
  content: Buffer;
  synced: Buffer;
  /** Memory that begins with the content, and has room for more. */
  memory?: Buffer;
}

/** Writes bytes at a position, without changing the synced content. */
export function writeAt(file: StoredFile, bytes: Uint8Array, position: number): void {
  const { content, synced } = file;
  const size = Math.max(content.length, position + bytes.length);
  let { memory } = file;
  if (!memory || memory.buffer !== content.buffer || memory.length < size || position < synced.length) {
    memory = Buffer.alloc(2 * size);
    memory.set(content);
    file.memory = memory;
  }
  if (position > content.length) memory.fill(0, content.length, position);
  memory.set(bytes, position);
  file.content = memory.subarray(0, size);
}

/** The disks of all nodes: each has a folder of its own. */
export class Disk {
  /** By absolute path. */
  readonly files = new Map<string, StoredFile>();
  /** The folders that were created, by absolute path. Those that a file is in exist, too. */
  readonly folders = new Set<string>();
  /** By node: up to how much longer each of its syncs takes, ms. */
  readonly slowMs = new Map<string, number>();
  /** The nodes whose syncs fail. */
  readonly failing = new Set<string>();
  /** The nodes whose next start a power failure may interrupt. */
  readonly interrupts = new Set<string>();
  /** By node: called when it asks for a sync. `isBlocking` means that its code goes on before any event can run. */
  readonly onSync = new Map<string, (isBlocking: boolean) => void>();
  readonly #random: () => number;
  readonly #slowness: number;
  readonly #tears: boolean;

  /**
   * @param random decides how long each sync takes
   * @param slowness how many times longer than usual each sync takes
   * @param tears whether a crash can leave part of what was being written
   */
  constructor(random: () => number, { slowness = 1, tears = false } = {}) {
    this.#random = random;
    this.#slowness = slowness;
    this.#tears = tears;
  }

  /** How long a node's next sync takes, ms. */
  syncMs(node: string, isBlocking = false): number {
    this.onSync.get(node)?.(isBlocking);
    const [least, most] = SYNC_MS;
    const share = this.#random();
    return this.#slowness * (least + share * (most - least)) + share * (this.slowMs.get(node) ?? 0);
  }

  /** The files below a folder, by relative path. */
  below(folder: string): Map<string, StoredFile> {
    const inside = [...this.files].filter(([path]) => path.startsWith(`${folder}/`));
    return new Map(inside.map(([path, file]) => [path.slice(folder.length + 1), file]));
  }

  write(path: string, content: Buffer): void {
    this.files.set(path, { content, synced: content });
  }

  wipe(folder: string): void {
    for (const path of this.below(folder).keys()) this.files.delete(`${folder}/${path}`);
    for (const path of this.folders) if (path.startsWith(`${folder}/`)) this.folders.delete(path);
  }

  /** @returns a function that puts the files back as they are now */
  remember(folder: string): () => void {
    const copies = [...this.below(folder)].map(([path, { content, synced }]) => ({
      path,
      content: Buffer.from(content),
      synced,
    }));
    const folders = [...this.folders].filter((path) => path.startsWith(`${folder}/`));
    return () => {
      this.wipe(folder);
      for (const path of folders) this.folders.add(path);
      for (const { path, ...file } of copies) this.files.set(`${folder}/${path}`, file);
    };
  }

  /** Simulates a power failure: data that wasn't synced is lost, at least in part. */
  crash(folder: string): void {
    for (const file of this.below(folder).values()) file.content = this.#survivorOf(file);
  }

  #survivorOf({ content, synced }: StoredFile): Buffer {
    const isAppended = content.length > synced.length && content.subarray(0, synced.length).equals(synced);
    const isTruncated = content.length < synced.length;
    if (!this.#tears || !(isAppended || isTruncated) || this.#random() < 0.5) return synced;
    let same = isAppended ? synced.length : 0;
    while (same < content.length && content[same] === synced[same]) same++;
    const length = same + Math.floor(this.#random() * (content.length - same));
    return content.subarray(0, length);
  }
}
