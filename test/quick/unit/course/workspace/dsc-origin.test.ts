import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordOrigin } from '../../../../../src/course/workspace/dsc-origin.ts';
import { createWorkspace } from '../../../../../src/course/workspace/workspace.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const COMMIT = '0123456789abcdef0123456789abcdef01234567';

async function originAfterInstall(entry: object) {
  const project = await temporaryFolder();
  await writeTree(project, {
    'node_modules/.package-lock.json': JSON.stringify({ packages: { 'node_modules/dsc': entry } }),
    'node_modules/dsc/package.json': JSON.stringify({ name: 'dsc', version: '1.0.0' }),
  });
  const course = await createWorkspace(join(project, 'course'), ['typescript']);
  await recordOrigin(course, join(project, 'node_modules', 'dsc'));
  return JSON.parse(await readFile(join(course, 'dsc.json'), 'utf8')).dsc;
}

test.for([
  ['git+file:///srv/our%20dsc', 'file:///srv/our%20dsc'],
  ['git+file:///C:/Users/me@school/dsc', 'file:///C:/Users/me@school/dsc'],
  ['git://example.com/dsc.git', 'git://example.com/dsc.git'],
  ['git+https://me:s3cret@example.com:8443/dsc.git', 'https://example.com:8443/dsc.git'],
  ['git+https://s3cret@github.com/someone/dsc.git', 'https://github.com/someone/dsc.git'],
  ['git+http://me@school:s3cret@example.com/dsc.git', 'http://example.com/dsc.git'],
  ['git+https://example.com/dsc.git?token=s3cret', 'https://example.com/dsc.git'],
  ['git+ssh://git@github.com/someone/dsc.git', 'https://github.com/someone/dsc.git'],
  ['git+ssh://me:s3cret@example.com:2222/dsc.git', 'ssh://me@example.com:2222/dsc.git'],
  ['git+ssh://git@example.com:course/dsc.git', 'git@example.com:course/dsc.git'],
])('after an install from %s, dsc.json has the commit, and the address %s', async ([url, source]) => {
  const origin = await originAfterInstall({ resolved: `${url}#${COMMIT}` });
  expect(origin).toEqual({ version: '1.0.0', from: 'clone', source, hash: COMMIT });
});

test.for(['https://me:s3cret@example.com/dsc.tgz', 'https://example.com/dsc.tgz?token=s3cret'])(
  'after an install from %s, dsc.json has no secret',
  async (resolved) => {
    const origin = await originAfterInstall({ resolved, integrity: 'sha512-abc' });
    expect(origin).toMatchObject({ from: 'tarball', source: 'https://example.com/dsc.tgz' });
  },
);
