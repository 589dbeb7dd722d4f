import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../src/stack/ports.ts';
import { dsc, json, spawnDsc } from '../../support/dsc.ts';
import type { StartOutput, StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('ten courses of two users can start at the same time, each with its own nodes', async () => {
  const folder = await temporaryFolder();
  const wanted = (await freePorts(3)).map((port, index) => [`NODE${index + 1}_PORT`, String(port)]);
  const courses = Array.from({ length: 10 }, (_, index) => ({
    course: join(folder, `course-${index}`),
    environment: { ...Object.fromEntries(wanted), XDG_CACHE_HOME: join(folder, `cache-${index % 2}`) },
  }));
  onTestFinished(async () => {
    await Promise.all(courses.map(({ course, environment }) => spawnDsc(['stop'], course, environment)));
  });
  const start = ['start', 'session-1', '--runtime', 'process', '--yes', '--json', '--dir'];
  const started = await Promise.all(
    courses.map(({ course, environment }) => spawnDsc([...start, course], folder, environment)),
  );
  expect(started.map(({ exitCode, stderr }) => (exitCode ? stderr : ''))).toEqual(courses.map(() => ''));
  const urls = started.flatMap((run) => Object.values(json<StartOutput>(run).nodes));
  expect(new Set(urls)).toHaveLength(30);
  expect(urls).toContain(`http://127.0.0.1:${wanted[0]![1]}`);
  for (const { course, environment } of courses) {
    const { nodes } = json<StatusOutput>(await dsc(['status', '--json'], course, environment));
    expect(nodes.map(({ health }) => health?.id)).toEqual(['node1', 'node2', 'node3']);
  }
});
