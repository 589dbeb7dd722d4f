import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { constants } from 'node:os';
import { join } from 'node:path';
import { getSystemErrorName } from 'node:util';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { atomicWrite } from '../../../../src/machine/files/atomic-write.ts';
import { withLock } from '../../../../src/machine/files/lock.ts';
import { isWindows } from '../../../../src/machine/system.ts';
import { asUserError } from '../../../../src/machine/system-error.ts';
import { UserError } from '../../../../src/machine/user-error.ts';
import { refusedByMachine } from '../../../../src/stack/startup/refused-by-machine.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const caught = (work: Promise<unknown>) =>
  work.then(
    () => expect.unreachable(),
    (error: unknown) => error,
  );

test('a system error says which file, why, and what to do', async () => {
  const error = await caught(writeFile('/dev/full', 'x'));
  expect(asUserError(error)).toMatchObject({ message: 'The disk is full.', exitCode: 3 });
  const folder = await temporaryFolder();
  await mkdir(join(folder, 'taken', 'full'), { recursive: true });
  expect(asUserError(await caught(atomicWrite(join(folder, 'taken'), 'x')))).toMatchObject({
    message: `dsc couldn't write ${join(folder, 'taken')}.`,
    why: "There's a folder where a file should be.",
    fix: expect.stringContaining('name a file instead. Otherwise, move the folder away'),
  });
});

test("a folder that can't be created is the machine's fault", async () => {
  const file = join(await temporaryFolder(), 'file');
  await writeFile(file, '');
  for (const folder of [file, join(file, 'below')]) {
    expect(asUserError(await caught(mkdir(folder, { recursive: true })))?.exitCode).toBe(3);
  }
  expect(asUserError(await caught(withLock(file, 'verify', async () => {})))?.exitCode).toBe(3);
  expect(await withLock(file, 'stop', async () => 'stopped', { optional: true })).toBe('stopped');
});

test('an error caused by a system error is explained by it, and others are bugs', async () => {
  const error = await caught(execa('sleep', ['1'], { cwd: '/proc/nowhere', reject: true }));
  expect(asUserError(error)).toBeUndefined();
  const cause = Object.assign(new Error('spawn EAGAIN'), { code: 'EAGAIN', syscall: 'spawn python3' });
  expect(asUserError(new Error('It failed', { cause }))?.message).toBe(
    "This machine doesn't allow any more processes.",
  );
  const known = new UserError('Known.', { code: 'known' });
  expect(asUserError(known)).toBe(known);
  expect(asUserError(new TypeError('x is not a function'))).toBeUndefined();
  expect(asUserError(await caught(writeFile('/nowhere/x', '')))).toBeUndefined();
});

test.runIf(!isWindows)('a used-up quota is explained, although Node has no name for that error', () => {
  const errno = -constants.errno.EDQUOT;
  const code = getSystemErrorName(errno);
  const error = Object.assign(new Error(`${code}: ${code}, open 'a'`), {
    errno,
    code,
    syscall: 'open',
    path: 'a',
  });
  const explained = { why: 'Your disk quota is used up.', exitCode: 3 };
  expect(asUserError(error)).toMatchObject(explained);
  expect(refusedByMachine('node1', [String(error)])).toMatchObject(explained);
  expect(refusedByMachine('node1', ["OSError: [Errno 122] Disk quota exceeded: 'a'"])).toMatchObject(
    explained,
  );
});

test.skipIf(isWindows)('a link without a target is named, and no other reason is guessed', async () => {
  const link = join(await temporaryFolder(), 'node_modules');
  await symlink('gone', link);
  const error = asUserError(await caught(mkdir(join(link, '@types', 'node'), { recursive: true })));
  expect(error?.why).toBe(`${link} is a link to something that doesn't exist.`);
});
