/** Files as Windows saves them, and options as people mistype them. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ENCODINGS, saveAs } from '../../support/encodings.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';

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
