/** The image for grading takes Node from one base image and Python from another, and either can be a fallback image. */
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { OFFICIAL_IMAGES } from '../../../src/stack/docker/names.ts';
import { Rig } from '../../rig/rig.ts';
import { json } from '../../support/dsc.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { sessionPoints } from '../../support/points.ts';
import { writeSubmission } from '../../support/submissions.ts';

let rig: Rig;

beforeAll(async () => {
  rig = await Rig.start('containerd store');
  const folder = join(rig.home, 'class');
  for (const language of LANGUAGES)
    await writeSubmission(join(folder, language), { language, solved: Infinity });
  await execa`chmod -R a+rX ${folder}`;
});
afterAll(() => rig?.stop());

async function docker(...words: string[]): Promise<void> {
  const { exitCode, stderr } = await rig.run(['docker', ...words]);
  expect(exitCode, stderr).toBe(0);
}

test.for([
  { node: 'official', python: 'official' },
  { node: 'fallback', python: 'fallback' },
  { node: 'official', python: 'fallback' },
  { node: 'fallback', python: 'official' },
])(
  'correct work in each language gets all points, with $node Node and $python Python',
  { timeout: 900_000 },
  async (kinds) => {
    await docker('system', 'prune', '--all', '--force');
    const bases = ['node', 'python'] as const;
    rig.internet.registry = 'healthy';
    for (const base of bases) if (kinds[base] === 'official') await docker('pull', OFFICIAL_IMAGES[base]);
    rig.internet.registry = 'rate-limited';

    const output = `grades-${kinds.node}-${kinds.python}`;
    const graded = await rig.run([
      'dsc',
      'grade',
      '1',
      'class/python',
      'class/typescript',
      '--json',
      '--output',
      output,
    ]);
    expect(graded.exitCode, graded.stderr).toBe(0);
    const allPoints = { points: (await sessionPoints(1)).total };
    expect(json<GradeOutput>(graded).submissions).toMatchObject([allPoints, allPoints]);
    for (const base of bases) {
      const { stdout } = await rig.run(['docker', 'images', '--quiet', `dsc-base-${base}`]);
      expect(stdout ? 'fallback' : 'official').toBe(kinds[base]);
    }
  },
);
