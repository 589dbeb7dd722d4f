/** What a learner's shell and package managers do to Python's environment, with the real tools. */
import { existsSync, globSync } from 'node:fs';
import { lstat, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { createTemporaryFolder, removeFolder, writeTree } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { json, spawnDsc, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { solve } from '../../support/learner.ts';
import type { VerifyOutput } from '../../support/outputs.ts';

const root = createTemporaryFolder('python-tools');
const machine = { XDG_CACHE_HOME: join(root, 'cache') };
const offline = { ...machine, PIP_NO_INDEX: '1', PIP_FIND_LINKS: undefined };
let course = join(root, 'course');

const VERIFY = ['verify', '--simulated', '--only', 'backoffMs', '--json'];
const DSC_VERIFY = `"${process.execPath}" "${packagePath('bin/dsc.js')}" ${VERIFY.join(' ')}`;
const environments = () => globSync(join(root, 'cache/dsc/python-*'));
const inCache = (path: string) => globSync(join(root, 'cache/dsc/python-*/lib/*/site-packages', path))[0]!;

/** Runs commands in the course folder, and fails unless all succeed. @returns what they printed */
async function shell(commands: string, env: NodeJS.ProcessEnv = machine): Promise<string> {
  return (await execa('bash', ['-ec', commands], { cwd: course, env: { ...TEST_ENVIRONMENT, ...env } }))
    .stdout;
}

/** The first start is in a shell whose settings would each leave the environment incomplete. */
beforeAll(async () => {
  const files = {
    'elsewhere/idna-99.dist-info/METADATA': 'Metadata-Version: 2.1\nName: idna\nVersion: 99\n',
    // pip reads this in addition to the user's own settings, which might name a registry.
    'pip/pip.conf': `[install]\ntarget = ${root}/target\nno-deps = true\n`,
    'course/venv.py': 'raise SystemExit(1)',
  };
  // Otherwise, dsc would take a folder with venv.py for another project's.
  await createWorkspace(course, ['python']);
  await writeTree(root, new Map(Object.entries(files)));
  const start = 'start 1 --lang py --yes --runtime process --dir .'.split(' ');
  const started = await spawnDsc(start, course, {
    ...machine,
    PYTHONPATH: join(root, 'elsewhere'),
    PYTHONHOME: join(root, 'nowhere'),
    VIRTUAL_ENV: join(root, 'nowhere'),
    XDG_CONFIG_DIRS: root,
    PIP_USER: '1',
    PIP_PREFIX: join(root, 'prefix'),
    PIP_REQUIRE_VIRTUALENV: '1',
  });
  await spawnDsc(['stop'], course, machine);
  expect(started.exitCode, started.stderr).toBe(0);
  await rm(join(course, 'venv.py'));
  await solve(course, await loadLesson(1), 'python');
});

afterAll(() => removeFolder(root));

test("in an activated .venv, dsc needs no network, and pip can't reach dsc's packages", async () => {
  const commands = `. .venv/bin/activate
    test "$(command -v pip)" = "$PWD/.venv/bin/pip"
    pip uninstall --yes aiohttp
    python -c "import aiohttp"
    ${DSC_VERIFY}`;
  await shell(commands, offline);
  expect(environments()).toHaveLength(1);
});

test('a .venv comes back if it was deleted, and follows a folder that has moved', async () => {
  await rm(join(course, '.venv'), { recursive: true });
  await shell(DSC_VERIFY, offline);
  await rename(course, join(root, 'my course'));
  course = join(root, 'my course');
  await shell(DSC_VERIFY, offline);
  const prefix = await shell('. .venv/bin/activate; python -c "import aiohttp, sys; print(sys.prefix)"');
  expect(prefix).toBe(join(course, '.venv'));
});

test('uv changes only the .venv, and dsc leaves one alone that uv has made', async () => {
  await shell('uv sync; uv add six; uv run python -c "import aiohttp, six"; uv pip uninstall aiohttp');
  await shell(`uv run --no-sync ${DSC_VERIFY}`, offline);
  await shell('rm -r .venv; uv venv');
  const settings = await readFile(join(course, '.venv/pyvenv.cfg'), 'utf8');
  await shell(`. .venv/bin/activate; ${DSC_VERIFY}`, offline);
  expect(await readFile(join(course, '.venv/pyvenv.cfg'), 'utf8')).toBe(settings);
  expect(environments()).toHaveLength(1);
});

test("damage to the cache is repaired, and without a network, it's the machine's problem", async () => {
  await rm(join(course, '.venv'), { recursive: true });
  await shell(`uv pip uninstall --python ${environments()[0]} idna`);
  const refused = await spawnDsc(VERIFY, course, offline);
  expect([refused.exitCode, JSON.parse(refused.stderr).error.code]).toEqual([3, 'python-setup']);
  expect(json<VerifyOutput>(await spawnDsc(VERIFY, course, machine)).verdict).toBe('pass');
  expect((await lstat(join(course, '.venv'))).isDirectory()).toBe(true);
  expect(existsSync(inCache('idna'))).toBe(true);
});
