import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ensureBaseImages } from '../../../src/stack/docker/base-images.ts';
import { buildSharedImage } from '../../../src/stack/docker/build.ts';
import { programs } from '../../suites/programs.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { requireEngine } from '../../support/docker-stack.ts';
import { dsc, json } from '../../support/dsc.ts';
import { runtimesOf, verify } from '../../support/frameworks.ts';
import { NODE_DOCKERFILE, NODE_SERVER, PYTHON_SERVER, programWith } from '../../support/programs.ts';

programs('docker');

const COPIED = 'ARG NODE_IMAGE\nFROM $NODE_IMAGE\nWORKDIR /app\nCOPY --chmod=755 . .\n';

test('a Dockerfile with uv sync, a pipe, and a wildcard works', async () => {
  const files = {
    'main.py': `import h11\n${PYTHON_SERVER}`,
    'pyproject.toml': '[project]\nname = "mine"\nversion = "1"\ndependencies = ["aiohttp", "h11"]\n',
    Dockerfile: `ARG PYTHON_IMAGE
FROM $PYTHON_IMAGE
RUN pip install uv && mkdir /data && chown 10001 /data
WORKDIR /app
COPY --chmod=644 *.toml *.py ./
RUN uv sync --default-index "\${PIP_INDEX_URL:-https://pypi.org/simple}" && ls *.lock | grep uv
ENTRYPOINT [".venv/bin/python", "main.py"]`,
  };
  const { run } = await programWith(files, 'docker', 'py');
  const { exitCode, stdout, stderr } = await run('verify', 'listens');
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout).toContain('docker');
});

test('once the image might differ from what was simulated, every check runs live', async () => {
  const { run, course, code } = await programWith({ 'main.ts': NODE_SERVER }, 'docker');
  const judgedOn = async (...flags: string[]) => runtimesOf(await verify(course, 'listens', ...flags));
  expect(await judgedOn()).toEqual(['simulated']);
  await appendFile(join(code, 'Dockerfile'), 'ENV A=1\n');
  expect(await judgedOn()).toEqual(['simulated', 'docker']);
  expect(await judgedOn('--runtime=process')).toEqual(['simulated']);

  const moved = { 'program.json': '{ "start": ["node", "new.ts"] }', 'new.ts': NODE_SERVER, 'main.ts': '' };
  await writeTree(code, { ...moved, Dockerfile: NODE_DOCKERFILE });
  expect(await run('verify', 'listens')).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining("Docker doesn't use program.json"),
  });
});

test.for([
  ['only a CMD', 'CMD ["node", "main.ts"]'],
  ['an empty ENTRYPOINT', 'ENTRYPOINT []\nCMD ["node", "main.ts"]'],
  ['an ENTRYPOINT in shell form', 'ENTRYPOINT node main.ts'],
  ['an ENTRYPOINT that refuses arguments', 'ENTRYPOINT ["node", "-e", "util.parseArgs()"]'],
])("with %s and no /data, the code isn't blamed, and the printed lines work", async ([, end]) => {
  const { run, code } = await programWith({ 'main.ts': NODE_SERVER, Dockerfile: COPIED + end }, 'docker');
  const add = (line: RegExp, advice: string) =>
    appendFile(join(code, 'Dockerfile'), `\n${line.exec(advice)}`);
  const started = await run('start');
  expect(started.exitCode, started.stderr).toBe(2);
  await add(/ENTRYPOINT \[.*/, started.stderr);
  const verified = await run('verify', 'listens');
  expect(verified.exitCode, verified.stdout + verified.stderr).toBe(5);
  await add(/RUN .*/, verified.stdout);
  expect(await run('start')).toMatchObject({ exitCode: 0 });
});

test('a node that its memory limit kills is reported as that', async () => {
  const allocate = 'Buffer.alloc(700 * 1024 ** 2, 1)';
  const { run, code } = await programWith({ 'main.ts': `${allocate};\n${NODE_SERVER}` }, 'docker');
  const cause = /more\s+than\s+its\s+256\s+MB/;
  expect((await run('start')).stderr).toMatch(cause);
  expect((await run('status')).stdout).toMatch(cause);
  const handler = `(request, response) => request.url === '/message' ? ${allocate} :`;
  await writeTree(code, { 'main.ts': NODE_SERVER.replace('(_, response) =>', handler) });
  expect((await run('verify', 'echoes', '--live')).stdout).toMatch(cause);
});

test('in the middle of a check, a missing /data excuses only the failure that it caused', async () => {
  const { run, code } = await programWith(
    { Dockerfile: `${COPIED}ENTRYPOINT ["node", "main.ts"]` },
    'docker',
  );
  const onEcho = (statement: string) => {
    const handler = `(request, response) => request.url === '/message' ? ${statement} :`;
    const main = NODE_SERVER.replace(/^writeFileSync.*/m, '').replace('(_, response) =>', handler);
    return writeTree(code, { 'main.ts': main });
  };
  const advice = expect.stringContaining('chown 10001:10001 /data');
  await onEcho("writeFileSync(DATA_DIR + '/a', '')");
  expect(await run('verify', 'echoes', '--live')).toMatchObject({ exitCode: 5, stdout: advice });
  await onEcho("response.end('wrong')");
  expect(await run('verify', 'echoes', '--live')).toMatchObject({ exitCode: 1, stderr: advice });
});

test.for([
  ['ts', { 'main.ts': `import 'ws';\n${NODE_SERVER}` }],
  ['py', { 'main.py': PYTHON_SERVER }],
] as const)(
  "the template for %s builds without a network, once the course's images are there",
  async ([lang, files]) => {
    const { run, course } = await programWith(files, 'docker', lang);
    await run('start', '--solution');
    const started = await dsc(['start', '--runtime=docker', '--json'], course, { DSC_OFFLINE: '1' });
    expect(json(started)).toMatchObject({ runtime: 'docker' });
  },
);

test("code that's too new for its container isn't blamed, and both versions are named", async () => {
  // As far as this program can tell, the image has Node 20, which lacks Object.groupBy.
  const older = 'ENV NODE_VERSION=20.0.0 NODE_OPTIONS=--import=data:text/javascript,delete(Object.groupBy)\n';
  const files = {
    'main.ts': `Object.groupBy([], String);\n${NODE_SERVER}`,
    Dockerfile: NODE_DOCKERFILE + older,
  };
  const { run } = await programWith(files, 'docker');
  const versions = expect.stringMatching(`Node.js 20, .* has ${Number.parseInt(process.versions.node, 10)}`);
  expect(await run('verify', 'listens')).toMatchObject({ exitCode: 5, stdout: versions });
  expect(await run('start')).toMatchObject({ exitCode: 1, stderr: versions });
});

test("if the engine refuses to run containers as Ubuntu's snap does, dsc says so", async () => {
  const { course } = await programWith({ 'main.ts': NODE_SERVER }, 'docker');
  const engine = await requireEngine();
  const { variables } = await ensureBaseImages(engine, ['node'], { report: () => {} });
  const refuse = "throw 'exec /sbin/docker-init: operation not permitted'";
  const dockerfile = `FROM ${variables.NODE_IMAGE}\nCOPY proxy.cjs /\nENV NODE_OPTIONS=--require=/proxy.cjs`;
  const files = [{ path: 'proxy.cjs', text: `if (process.env.PROXY_CONFIG) ${refuse};` }];
  await buildSharedImage(engine, 'dsc-test-snap', files, { what: 'a test', labels: {}, dockerfile });
  onTestFinished(() => engine.docker.getImage('dsc-test-snap').remove({ force: true }));
  const { stderr } = await dsc(['start'], course, { NODE_IMAGE: 'dsc-test-snap' });
  expect(stderr).toContain('no-new-privileges');
  expect(stderr).not.toContain('Restart Docker');
});
