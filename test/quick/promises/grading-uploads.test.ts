/**
 * SECURITY.md, "Grading": what dsc takes from an upload, before any sandbox exists.
 * unit/grade/uploads/uploads.test.ts has damaged zip files, and one that lies about its size.
 */
import { readdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { type Pack, pack } from 'tar-stream';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { readOutline } from '../../../src/course/source/outline.ts';
import { FROM_SCRATCH, GUIDED, onCall } from '../../../src/course/workspace/track.ts';
import { loadAssignment } from '../../../src/grade/assignment.ts';
import { listArchive, newLimits } from '../../../src/grade/uploads/archives.ts';
import { type Entry, listOnDisk } from '../../../src/grade/uploads/entries.ts';
import { readSubmission } from '../../../src/grade/uploads/submission.ts';
import { unpack } from '../../../src/grade/uploads/unpack.ts';
import { findUploads } from '../../../src/grade/uploads/uploads.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { isWindows } from '../../../src/machine/system.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock(import('../../../src/course/source/outline.ts'), { spy: true });
vi.mock(import('node:fs/promises'), { spy: true });

const MB = 1_000_000;
const LESSON = await loadLesson(1);

type Tree = Record<string, string | Buffer>;

function zip(tree: Tree): Buffer {
  const files = Object.entries(tree).map(([path, content]) => [path, Buffer.from(content)]);
  return Buffer.from(zipSync(Object.fromEntries(files)));
}

/** @param special entries that aren't regular files */
function tar(tree: Tree, ...special: Parameters<Pack['entry']>[0][]): Promise<Buffer> {
  const archive = pack();
  for (const header of special) archive.entry(header);
  for (const [name, content] of Object.entries(tree)) archive.entry({ name }, content);
  archive.finalize();
  return buffer(archive as unknown as AsyncIterable<Buffer>);
}

/** Each way to hand in files, as the files that then arrive. */
const ARCHIVES = Object.entries<(tree: Tree) => Promise<Tree>>({
  'a zip file': async (tree) => ({ 'work.zip': zip(tree) }),
  'a tar file': async (tree) => ({ 'work.tar': await tar(tree) }),
  'a tar.gz file': async (tree) => ({ 'work.tar.gz': gzipSync(await tar(tree)) }),
  'a tar file in a zip file': async (tree) => ({ 'work.zip': zip({ 'inner.tar': await tar(tree) }) }),
});
const PACKINGS = [['a folder', async (tree: Tree) => tree] as const, ...ARCHIVES];

async function folderWith(tree: Tree): Promise<string> {
  const folder = await temporaryFolder();
  await writeTree(folder, new Map(Object.entries(tree)));
  return folder;
}

async function read(folder: string) {
  return unpack(await listOnDisk(folder), () => {});
}

async function submissionIn(folder: string, track = GUIDED) {
  const [upload] = await findUploads([folder]);
  return readSubmission(upload!, await loadAssignment(LESSON, track));
}

describe('only source files are copied', () => {
  const UNUSED = [
    'dsc.json',
    'run-dsc.js',
    'compose.yml',
    'compose.yaml',
    'docker-compose.yml',
    'docker-compose.yaml',
    'node_modules/ws/index.ts',
    'lib/node_modules/ws/index.ts',
    '.git/hooks/post-checkout',
    '.cargo/config.toml',
    'venv/sitecustomize.py',
    '__pycache__/main.cpython-313.pyc',
  ];
  const TRACKS = [
    [GUIDED, 'typescript/', { 'typescript/messaging/retry.ts': 'edited' }],
    [FROM_SCRATCH, 'messaging/', { 'messaging/main.ts': 'edited' }],
    [onCall('session-1'), 'typescript/', { 'scenario.txt': 'edited' }],
  ] as const;

  test.for(PACKINGS)(
    'from %s, no track gets a Compose file, dsc.json, or node_modules',
    async ([, packed]) => {
      for (const [track, code, work] of TRACKS) {
        const unused = UNUSED.flatMap((path) => [path, code + path]).map((path) => [path, 'unused']);
        const tree = { ...work, [`${code}helper.ts`]: 'helper', ...Object.fromEntries(unused) };
        const { copies } = await submissionIn(await folderWith(await packed(tree)), track);
        const pathsWith = (text: string) =>
          copies.flatMap(({ program }) => program.files.filter(([, content]) => content === btoa(text)));
        expect(pathsWith('helper'), track.kind).toHaveLength(1);
        expect(pathsWith('unused'), track.kind).toEqual([]);
      }
    },
  );
});

describe('links are never followed', () => {
  test.runIf(!isWindows)('in a folder, whether they lead to a file, a folder, or an archive', async () => {
    const mine = await folderWith({ 'secret.ts': 'secret', 'secret.zip': zip({ 'a.ts': 'secret' }) });
    const upload = await folderWith({ 'lib/own.ts': 'own' });
    await symlink(join(mine, 'secret.ts'), join(upload, 'retry.ts'));
    await symlink(join(mine, 'secret.zip'), join(upload, 'work.zip'));
    await symlink(mine, join(upload, 'lib', 'folder'));
    const { files, skipped } = await read(upload);
    expect([...files.keys()]).toEqual(['lib/own.ts']);
    expect(skipped).toEqual(['lib/folder', 'retry.ts', 'work.zip'].map((path) => ({ path, why: 'a link' })));
    expect((await read(join(upload, 'retry.ts'))).files.size).toBe(0);
  });

  test.runIf(!isWindows)("at the top of a class's download", async () => {
    const mine = await folderWith({ 'secret.ts': 'secret' });
    const download = await folderWith({ 'Ann_1_assignsubmission_file/retry.ts': '' });
    await symlink(mine, join(download, 'Bo_2_assignsubmission_file'));
    expect(await findUploads([download])).toMatchObject([{ name: 'Ann' }]);
  });

  test('in a zip file', async () => {
    const link = [Buffer.from('/etc/passwd'), { os: 3, attrs: 0o120777 * 2 ** 16 }] as const;
    const folder = await folderWith({ 'work.zip': Buffer.from(zipSync({ 'retry.ts': [...link] })) });
    expect(await read(folder)).toEqual({
      files: new Map(),
      logs: new Map(),
      skipped: [{ path: 'work.zip/retry.ts', why: 'a link' }],
    });
  });

  test.for(['symlink', 'link', 'fifo', 'character-device', 'block-device'] as const)(
    "in a tar file, where a %s isn't a regular file",
    async (type) => {
      const content = await tar({ 'own.ts': 'own' }, { name: 'retry.ts', type, linkname: '/etc/passwd' });
      const { files } = await read(await folderWith({ 'work.tar': content }));
      expect([...files.keys()]).toEqual(['work.tar/own.ts']);
    },
  );
});

describe('archives', () => {
  const OUTSIDE = [
    '../a.ts',
    'a/../../a.ts',
    './../a.ts',
    'a\\..\\..\\a.ts',
    '/a.ts',
    '\\\\server\\a.ts',
    'C:/a.ts',
    'c:a.ts',
    '../node_modules/a.js',
    '../folder/',
  ];

  test.for(ARCHIVES)('%s with a path that leads outside is refused', async ([, packed]) => {
    for (const path of OUTSIDE) {
      const folder = await folderWith(await packed({ 'retry.ts': '', [path]: '' }));
      await expect(read(folder), path).rejects.toThrow('leads outside');
    }
  });

  test.for(['directory', 'symlink'] as const)('so is a tar file with a %s outside', async (type) => {
    const content = await tar({ 'retry.ts': '' }, { name: '../outside', type, linkname: '/' });
    await expect(read(await folderWith({ 'work.tar': content }))).rejects.toThrow('leads outside');
  });

  test("so is a class's download with such a path", async () => {
    const tree = { 'ann_1_2_retry.ts': '', 'Bo_2_assignsubmission_file/../../retry.ts': '' };
    const folder = await folderWith({ 'class.zip': zip(tree) });
    await expect(submissionIn(join(folder, 'class.zip'))).rejects.toThrow('leads outside');
  });

  test.for(ARCHIVES)('%s is unpacked in memory', async ([, packed]) => {
    const folder = await folderWith(await packed({ 'retry.ts': 'own' }));
    const before = await readdir(folder);
    for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, join(folder, 'missing'));
    onTestFinished(() => void vi.unstubAllEnvs());
    expect([...(await read(folder)).files.values()].map(String)).toEqual(['own']);
    expect(await readdir(folder)).toEqual(before);
  });
});

describe('limits', () => {
  /** An entry that counts as this large, whatever its content is. */
  function sized(path: string, bytes: number, content: Buffer = Buffer.alloc(0)): Entry {
    return { path, bytes, isRegular: true, read: async () => content };
  }
  const many = (count: number, create: (index: number) => Entry) => [...Array(count).keys()].map(create);
  const unpackAll = (entries: Entry[]) => unpack(entries, () => {});

  test.for(PACKINGS)('in %s, a file can have 2 MB', async ([, packed]) => {
    const tree = { 'most.ts': Buffer.alloc(2 * MB), 'more.ts': Buffer.alloc(2 * MB + 1) };
    const { files, skipped } = await read(await folderWith(await packed(tree)));
    expect([...files.keys()]).toEqual([expect.stringContaining('most.ts')]);
    expect(skipped).toMatchObject([{ why: 'larger than 2 MB' }]);
  });

  test('all files together can have 30 MB, in whichever archives they are', async () => {
    const most = many(15, (index) => sized(`${index}.ts`, 2 * MB));
    expect((await unpackAll(most)).files.size).toBe(15);
    await expect(unpackAll([...most, sized('a.zip', 0, zip({ 'a.ts': 'x' }))])).rejects.toThrow('than 30 MB');
  });

  test('all archives together can have 300 MB', async () => {
    const most = many(3, (index) => sized(`${index}.zip`, 100 * MB, zip({})));
    await unpackAll(most);
    await expect(unpackAll([...most, sized('a.zip', 1, zip({}))])).rejects.toThrow('than 300 MB');
  });

  test("all that a tar.gz file unpacks to counts, even what dsc doesn't keep", async () => {
    const bomb = gzipSync(await tar({ 'node_modules/zeros': Buffer.alloc(2 * MB) }));
    await unpackAll([sized('a.tgz', 297 * MB, bomb)]);
    await expect(unpackAll([sized('a.tgz', 299 * MB, bomb)])).rejects.toThrow('than 300 MB');
  });

  test('there can be 20 archives, side by side or inside each other', async () => {
    const nested = (depth: number): Buffer => zip(depth > 1 ? { 'a.zip': nested(depth - 1) } : {});
    const sideBySide = (count: number) => many(count, (index) => sized(`${index}.zip`, 0, zip({})));
    for (const create of [sideBySide, (depth: number) => [sized('a.zip', 0, nested(depth))]]) {
      await unpackAll(create(20));
      await expect(unpackAll(create(21))).rejects.toThrow('more than 20');
    }
  });

  /** Only the end of a Zip64 file, which says how many entries it has (APPNOTE.TXT, sections 4.3.14 to 4.3.16). */
  function zipThatLists(count: number): Buffer {
    const record = Buffer.alloc(56);
    record.write('PK\x06\x06');
    record.writeUInt32LE(count, 32);
    const locator = Buffer.alloc(20);
    locator.write('PK\x06\x07');
    return Buffer.concat([record, locator, zip({})]);
  }

  test('a zip file can list 100,000 files', async () => {
    await expect(unpackAll([sized('a.zip', 0, zipThatLists(100_000))])).rejects.toThrow('damaged');
    await expect(unpackAll([sized('a.zip', 0, zipThatLists(100_001))])).rejects.toThrow('more than 100000');
  });

  test("in a tar file, folders and files that dsc doesn't keep count toward that limit", async () => {
    const content = await tar({ 'a.ts': '', 'node_modules/a.js': '' }, { name: 'lib', type: 'directory' });
    expect(await listArchive(content, 'a.tar', newLimits(3))).toHaveLength(1);
    await expect(listArchive(content, 'a.tar', newLimits(2))).rejects.toThrow('more than');
  });

  test('a folder has that limit, too', async () => {
    const folder = await folderWith({ 'a/a.ts': '' });
    const [child] = await readdir(folder, { withFileTypes: true });
    vi.mocked(readdir).mockResolvedValueOnce(Array(100_000).fill(child));
    await expect(listOnDisk(folder)).rejects.toThrow('more than 100000');
  });

  describe.for(['ts', 'py'])('to recognize a renamed .%s file', (extension) => {
    /** Mentions the exercises in both languages. */
    const mention = (bytes: number) => 'backoffMs backoff_ms \u{1f50e}'.padEnd(bytes - 2);
    const mentions = (count: number) =>
      Object.fromEntries([...Array(count).keys()].map((index) => [`${index}.${extension}`, mention(40_000)]));

    test('dsc parses only its first 40 KB', async () => {
      await expect(submissionIn(await folderWith({ [`a.${extension}`]: mention(MB) }))).rejects.toThrow(
        'found no',
      );
      const parsed = vi.mocked(readOutline).mock.calls.filter(([text]) => text.startsWith(mention(100)));
      expect(Math.max(...parsed.map(([text]) => Buffer.byteLength(text)))).toBe(40_000);
    });

    test('dsc parses at most 400 KB of an upload', async () => {
      await expect(submissionIn(await folderWith(mentions(10)))).rejects.toThrow('found no');
      const more = { ...mentions(10), [`more.${extension}`]: mention(0) };
      await expect(submissionIn(await folderWith(more))).rejects.toThrow('too many other files');
    });
  });
});
