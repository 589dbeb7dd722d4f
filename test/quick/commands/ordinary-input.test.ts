/** Files as Windows saves them, and options as people mistype them. */
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { dsc } from '../../support/dsc.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ENCODINGS = {
  'UTF-8 with a byte order mark': (text: string) => Buffer.from(`\ufeff${text}`),
  'UTF-16': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'big-endian UTF-16': (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
};

async function saveAs(encoding: keyof typeof ENCODINGS, file: string, firstLine = ''): Promise<void> {
  const text = firstLine + (await readFile(file, 'utf8'));
  await writeFile(file, ENCODINGS[encoding](text.replaceAll('\n', '\r\n')));
}

async function firstSession(): Promise<string> {
  const course = await temporaryFolder();
  await scaffold(course, await loadLesson(1), ['typescript', 'python']);
  return course;
}

test.for(Object.keys(ENCODINGS) as (keyof typeof ENCODINGS)[])(
  'settings in %s reach the nodes',
  async (encoding) => {
    const { course, run, containerOf } = await madeUpNodes('session-1');
    const env = join(course, 'compose/00-messages/.env');
    await saveAs(encoding, env, 'BACKOFF_MAX_MS=2500\n');
    await saveAs(encoding, join(course, 'compose/00-messages/docker-compose.yml'));
    await saveAs(encoding, join(course, 'dsc.json'));
    const { stdout, stderr, exitCode } = await run('start --runtime docker --set BACKOFF_BASE_MS=70');
    expect(exitCode, stderr).toBe(0);
    expect(stdout + stderr).not.toContain('ignored');
    expect(containerOf('node2').definition.Env).toEqual(
      expect.arrayContaining(['BACKOFF_MAX_MS=2500', 'BACKOFF_BASE_MS=70']),
    );
    expect(await readFile(env, 'utf8')).toMatch(/^# dsc start [\n -~]+\nBACKOFF_MAX_MS=2500\n$/);
  },
);

test.for(['typescript/messaging/retry.ts', 'package.json', 'python/messaging/inbox.py'])(
  '%s in UTF-16 is refused with its cause',
  async (path) => {
    const course = await firstSession();
    await saveAs('UTF-16', join(course, path));
    for (const command of ['verify', 'start']) {
      const { stderr } = await dsc([command], course);
      expect(stderr).toContain(`${path}:1: This text is in UTF-16.`);
      expect(stderr).toContain('Save the file as UTF-8.');
    }
  },
);

test('so is a line that Windows PowerShell has appended', async () => {
  const course = await firstSession();
  const file = join(course, 'typescript/messaging/notes.ts');
  await writeFile(file, '// one\n// two\n');
  await appendFile(file, '// three\r\n', 'utf16le');
  expect((await dsc(['verify'], course)).stderr).toContain('notes.ts:3: This text is in UTF-16.');
});

test.for(['start', 'verify', 'simulate'])(
  '%s refuses more languages than there are nodes',
  async (command) => {
    const { stderr, exitCode } = await dsc([command, '--lang', 'py,ts,py,py,py'], await firstSession());
    expect(stderr).toMatch(/lists 5 languages, but this session has 3 nodes.*--lang py,ts,py$/ms);
    expect(exitCode).toBe(2);
  },
);
