import { appendFile, cp } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { dsc, json } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("a program in Go is built and judged in Docker, and the compiler's error is shown as it is", async () => {
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  await dsc(
    ['start', '8', '--from-scratch', '--lang', 'go', '--runtime', 'docker', '--yes', '--json'],
    course,
  );
  // The Dockerfile stays the one that learners get.
  await cp(packagePath('accuracy', 'controls', 'elections-in-go'), join(course, 'consensus'), {
    recursive: true,
    filter: (path) => !path.endsWith('Dockerfile'),
  });
  const verified = json(await dsc(['verify', 'one-vote-a-term,leader-dies', '--json'], course));
  expect(verified).toMatchObject({ verdict: 'pass', runtime: 'docker', languages: ['go'] });

  await appendFile(join(course, 'consensus', 'main.go'), 'var _ = missing\n');
  const broken = await dsc(['verify'], course);
  expect(broken.exitCode).toBe(1);
  expect(broken.stdout).toMatch(/main\.go:\d+:9: undefined: missing/);
}, 300_000);
