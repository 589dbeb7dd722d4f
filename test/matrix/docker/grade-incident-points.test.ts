import { cp, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { onCall } from '../../../src/course/workspace/track.ts';
import { dsc, json } from '../../support/dsc.ts';
import { fix, reproduce } from '../../support/incidents.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { sessionPoints } from '../../support/points.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('a scenario and a fix each earn their points', async () => {
  const cwd = await temporaryFolder();
  const folderOf = (name: string) => join(cwd, name, 'on-call/session-6');
  for (const [name, lang] of Object.entries({ both: 'py', fixed: 'ts', reproduced: 'ts', untouched: 'ts' })) {
    await mkdir(join(cwd, name));
    await dsc(['oncall', '6', '--lang', lang], join(cwd, name));
  }
  for (const name of ['both', 'reproduced']) await reproduce(folderOf(name), '6');
  await fix(folderOf('both'), '6', 'python');
  await fix(folderOf('fixed'), '6');
  await writeFile(join(folderOf('fixed'), 'scenario.txt'), 'no idea');
  await cp(join(folderOf('both'), 'scenario.txt'), join(cwd, 'loose_1_11_scenario-1.txt'));
  await cp(join(folderOf('fixed'), 'typescript/chat/connection.ts'), join(cwd, 'loose_1_12_connection.ts'));

  const { submissions } = json<GradeOutput>(await dsc(['grade', '6', '*', '--oncall', '--json'], cwd));
  const points = await sessionPoints(6, onCall('session-6'));
  expect(submissions).toMatchObject([
    { name: 'both', points: points.total },
    { name: 'fixed', points: points.of('fixed'), reasons: { reproduced: expect.stringContaining('line 1') } },
    { name: 'loose', points: points.total },
    {
      name: 'reproduced',
      points: points.of('reproduced'),
      reasons: { fixed: expect.stringContaining('alice has been gone') },
    },
    { name: 'untouched', status: 'inconclusive', points: null },
  ]);
}, 600_000);
