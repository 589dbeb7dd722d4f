/** Ways in which real implementations of Raft use their disks. */
import type { Variant } from '../alteration.ts';

/** Ongaro's thesis, section 10.2.1. The responses wait for their turn, so the leader never counts itself too early. */
export const writesWhileItSends: Variant = {
  id: 'writes-while-it-sends',
  style: 'as a leader, sends its entries while it is still writing them to its own disk',
  file: 'consensus/shell.ts',
  replace: [
    [
      '      await this.#storage.sync();\n',
      `      for (const { effects } of steps) {
        for (const message of effects.send) if (message.type === 'AppendEntries') void this.#ask(message);
        effects.send = effects.send.filter(({ type }) => type !== 'AppendEntries');
      }
      await this.#storage.sync();
`,
    ],
  ],
};

export const binaryFiles: Variant = {
  id: 'binary-files',
  style: 'replaces one binary file for its term and vote, and appends its log to another',
  file: 'consensus/storage.ts',
  replace: [
    [
      "import { Storage } from '../shared/storage.ts';\n",
      "import { mkdir, open, readFile, rename, truncate } from 'node:fs/promises';\n",
    ],
    [
      "const FILE = 'raft.log';\n",
      `const FILE = 'raft';

function encode(record: unknown): Buffer {
  const text = Buffer.from(JSON.stringify(record), 'utf16le');
  const length = Buffer.alloc(4);
  length.writeUInt32BE(text.length);
  return Buffer.concat([length, text]);
}

async function synced(path: string, flags: string, bytes?: Buffer): Promise<void> {
  const file = await open(path, flags);
  if (bytes) await file.writeFile(bytes);
  await file.sync();
  await file.close();
}

class Storage {
  folder = '';
  vote: Buffer | undefined;
  entries: Buffer[] = [];
  writing = Promise.resolve();

  static async open(dataDir: string, name: string) {
    const folder = dataDir + '/' + name;
    await mkdir(folder, { recursive: true });
    const records: unknown[] = [];
    for (const path of [folder + '/vote.bin', folder + '/log.bin']) {
      await synced(path, 'a');
      const bytes = await readFile(path);
      let start = 0;
      while (start + 4 <= bytes.length && start + 4 + bytes.readUInt32BE(start) <= bytes.length) {
        const end = start + 4 + bytes.readUInt32BE(start);
        records.push(JSON.parse(bytes.toString('utf16le', start + 4, end)));
        start = end;
      }
      await truncate(path, start);
    }
    for (const path of [folder, dataDir]) await synced(path, 'r');
    return { storage: Object.assign(new Storage(), { folder }), records };
  }

  append(record: object): void {
    if ('votedFor' in record) this.vote = encode(record);
    else this.entries.push(encode(record));
  }

  sync(): Promise<void> {
    const [vote, entries] = [this.vote, this.entries.splice(0)];
    this.vote = undefined;
    this.writing = this.writing.then(async () => {
      if (vote) {
        await synced(this.folder + '/vote.new', 'w', vote);
        await rename(this.folder + '/vote.new', this.folder + '/vote.bin');
        await synced(this.folder, 'r');
      }
      if (entries.length > 0) await synced(this.folder + '/log.bin', 'a', Buffer.concat(entries));
    });
    return this.writing;
  }

  close(): Promise<void> {
    return this.sync();
  }
}
`,
    ],
  ],
};
