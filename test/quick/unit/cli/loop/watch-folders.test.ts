import { execFileSync, spawn } from 'node:child_process';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Saves } from '../../../../../src/cli/loop/saves.ts';
import { watchFolders } from '../../../../../src/cli/loop/watch-folders.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { until } from '../../../../../src/machine/wait.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const WITHIN = { withinMs: 60_000 };

/** A watched folder with a file, and the reported changes. */
async function watched() {
  const folder = join(await temporaryFolder(), 'typescript');
  await mkdir(join(folder, 'messaging'), { recursive: true });
  const file = join(folder, 'messaging', 'retry.ts');
  await writeFile(file, 'version 0\n');
  const seen: string[][] = [];
  const polls: string[] = [];
  const watching = await watchFolders([folder], {
    changed: (files) => seen.push(files),
    polls: (why) => polls.push(why),
  });
  onTestFinished(() => watching.close());
  return { folder, file, seen, polls };
}

const SAVES: Record<string, (file: string, text: string) => Promise<unknown>> = {
  'written in place': (file, text) => writeFile(file, text),
  'written aside and renamed': async (file, text) => {
    await writeFile(`${file}.tmp`, text);
    await rename(`${file}.tmp`, file);
  },
  'changed by sed -i': async (file, text) => execFileSync('sed', ['-i', `s/.*/${text.trim()}/`, file]),
  'deleted and created': async (file, text) => {
    await rm(file);
    await writeFile(file, text);
  },
  'renamed to a backup and written again, as vim does': async (file, text) => {
    await rename(file, `${file}~`);
    await writeFile(file, text);
    await rm(`${file}~`);
  },
};

test('each of 12 saves is noticed, however the editor writes the file', async () => {
  const saveOften = async ([how, save]: [string, (typeof SAVES)[string]]) => {
    const { file, seen } = await watched();
    for (let version = 1; version <= 12; version++) {
      const before = seen.length;
      await save(file, `version ${version}\n`);
      await until(() => seen.length > before, { ...WITHIN, what: `change ${version}, ${how}` });
      expect(seen.at(-1)).toEqual([file]);
    }
  };
  await Promise.all(Object.entries(SAVES).map(saveOften));
});

test('each of 12 git checkouts is noticed', async () => {
  const { folder, file, seen } = await watched();
  const git = (...words: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...words], {
      cwd: folder,
      stdio: 'pipe',
    });
  const other = join(folder, 'messaging', 'inbox.ts');
  const both = (before: number) => {
    const files = seen.slice(before).flat();
    return files.includes(file) && files.includes(other);
  };
  git('init', '-b', 'one');
  git('add', '.');
  git('commit', '-m', 'one');
  git('checkout', '-b', 'two');
  await writeFile(file, 'another version\n');
  await writeFile(other, 'a new file\n');
  await until(() => both(0), { ...WITHIN, what: 'the new files' });
  git('add', '.');
  git('commit', '-m', 'two');
  for (let round = 1; round <= 12; round++) {
    const before = seen.length;
    git('checkout', round % 2 === 0 ? 'two' : 'one');
    await until(() => both(before), { ...WITHIN, what: `checkout ${round}` });
  }
});

test('new folders are watched, but not files that programs write', async () => {
  const { folder, seen } = await watched();
  for (const name of ['node_modules/ws', '__pycache__', '.git', 'data']) {
    await mkdir(join(folder, name), { recursive: true });
    await writeFile(join(folder, name, 'written.json'), '{}');
  }
  await writeFile(join(folder, 'messaging', '.retry.ts.swp'), 'an editor at work');
  await mkdir(join(folder, 'mine', 'deep'), { recursive: true });
  const file = join(folder, 'mine', 'deep', 'helper.ts');
  await writeFile(file, 'one\n');
  await until(() => seen.length > 0, { ...WITHIN, what: 'the new file' });
  await writeFile(file, 'two\n');
  await until(() => seen.length > 1, { ...WITHIN, what: 'its change' });
  expect(new Set(seen.flat())).toEqual(new Set([file]));
});

/** Lowers a real limit in a separate user namespace, so that other programs aren't affected. */
const LIMITS = [
  { limit: 'max_inotify_instances', allowed: 0, why: 'max_user_instances' },
  { limit: 'max_inotify_watches', allowed: 1, why: 'max_user_watches' },
];
const OWN_LIMITS = ['-Ur', 'sh', '-c'];
const canLimit = (() => {
  try {
    execFileSync('unshare', [...OWN_LIMITS, 'echo 0 > /proc/sys/user/max_inotify_instances'], {
      stdio: 'pipe',
    });
    return true;
  } catch {
    return false;
  }
})();

test.runIf(canLimit).each(LIMITS)(
  'if $limit is exhausted, files are polled, and dsc says so',
  async ({ limit, allowed, why }) => {
    const folder = await temporaryFolder();
    await mkdir(join(folder, 'messaging'));
    const program = `
    const { watchFolders } = await import(${JSON.stringify(packagePath('src/cli/loop/watch-folders.ts'))});
    await watchFolders([${JSON.stringify(folder)}], { changed: console.log, polls: console.log });
    console.log('ready');`;
    const script = `echo ${allowed} > /proc/sys/user/${limit} && exec "$0" --input-type=module -e "$1"`;
    const child = spawn('unshare', [...OWN_LIMITS, script, process.execPath, program]);
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    child.stdout.on('data', (text) => {
      output += text;
    });
    await until(() => output.includes('ready'), { ...WITHIN, what: 'the watching' });
    expect(output).toContain(why);
    for (const version of ['one', 'three']) {
      output = '';
      await writeFile(join(folder, 'messaging', 'retry.ts'), version);
      await until(() => output.includes('retry.ts'), { ...WITHIN, what: 'the change' });
    }
  },
);

test('from scratch, a folder that comes later is watched for sources in any language', async () => {
  const folder = join(await temporaryFolder(), 'store');
  const seen = new Set<string>();
  const changed = (files: string[]) => files.forEach((file) => void seen.add(file));
  const watching = await watchFolders([folder], { changed, polls: () => {} }, true);
  onTestFinished(() => watching.close());
  for (const name of ['data', 'target']) await mkdir(join(folder, name), { recursive: true });
  const sources = ['main.go', 'go.mod', 'Makefile', 'config.json', 'server', 'data/disk.rs'].map((name) =>
    join(folder, name),
  );
  for (const name of ['main.go~', 'debug.log', 'Main.class', 'target/made.rs'])
    await writeFile(join(folder, name), '');
  for (const file of sources) await writeFile(file, '');
  await until(() => sources.every((file) => seen.has(file)), { ...WITHIN, what: 'the sources' });
  expect([...seen].sort()).toEqual(sources.sort());
});

test("any change is a save, unless it isn't clearly code and also came during the latest run", async () => {
  const folder = await temporaryFolder();
  const [script, state] = [join(folder, 'server'), join(folder, 'state.json')];
  await writeFile(script, '#!/bin/sh\n');
  await writeFile(state, '{}');
  const saves = new Saves();
  saves.beginRun();
  expect(saves.among([state, 'main.go', script])).toEqual(['main.go', script]);
  expect(saves.endRun()).toEqual([state]);
  expect(saves.among([state, 'config.json'])).toEqual(['config.json']);
  saves.beginRun();
  saves.endRun();
  expect(saves.among([state])).toEqual([state]);
});

test("a tool's temporary file is neither a save nor a node's data", async () => {
  const saves = new Saves();
  const changed = ['retry.ts.new', 'retry.py___jb_tmp___', 'retry.ts.tmp.41', 'retry.js.ts'];
  expect(saves.among(changed)).toEqual(['retry.js.ts']);
  saves.beginRun();
  saves.among([join(await temporaryFolder(), 'sedvxHVKm')]);
  expect(saves.endRun()).toEqual([]);
});
