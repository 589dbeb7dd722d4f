/**
 * SECURITY.md, "Grading": what `dsc grade` asks of the engine. matrix/docker/grade-hostile.test.ts tries a real one.
 * unit/grade/grade.test.ts shows that dsc refuses to grade without an engine.
 */
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { extract } from 'tar-stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { PhaseRequest } from '../../../src/grade/sandboxes/protocol.ts';
import { isLinux } from '../../../src/machine/system.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import { type Attached, MadeUpEngine } from '../../support/made-up-engine.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const MiB = 2 ** 20;

/** Marks the learner's files. */
const THEIRS = '// theirs';

const WORK = {
  guided: {
    flags: [],
    files: {
      'typescript/messaging/retry.ts': THEIRS,
      'typescript/messaging/inbox.ts': THEIRS,
      'typescript/Dockerfile': THEIRS,
    },
  },
  'from scratch': {
    flags: ['--from-scratch'],
    files: { 'messaging/main.ts': THEIRS, 'messaging/Dockerfile': THEIRS },
  },
  'on call': { flags: ['--oncall'], files: { 'scenario.txt': THEIRS, Dockerfile: THEIRS } },
};

const contains = ({ files }: PhaseRequest, text: string) =>
  files.some(([, content]) => atob(content).includes(text));

/** What an honest judge reports about correct code. */
function reportOn(request: PhaseRequest, more: object = {}): string {
  const credit = contains(request, "new Error('planted')") ? 'failed' : 'passed';
  const outcomes = Object.fromEntries(request.ids.map((id) => [id, credit]));
  return `\n${JSON.stringify({ outcomes, feedback: '', ...more })}\n`;
}

type Judge = (request: PhaseRequest, container: Attached) => void;

const honest: Judge = (request, container) => {
  container.print(reportOn(request));
  container.exit();
};

/** Grades one learner. @param judge what a container does with their files */
async function grade(
  engine: MadeUpEngine,
  { flags, files }: { flags: string[]; files: Record<string, string> },
  judge = honest,
) {
  const requests: PhaseRequest[] = [];
  engine.onInput = (line, container) => {
    const request: PhaseRequest = JSON.parse(line);
    requests.push(request);
    (contains(request, THEIRS) ? judge : honest)(request, container);
  };
  const cwd = await temporaryFolder();
  await writeTree(join(cwd, 'ann'), files);
  const run = await dsc(['grade', '1', 'ann', '--json', ...flags], cwd);
  expect(run.stdout, run.stderr).not.toBe('');
  return { cwd, requests, row: json<GradeOutput>(run).submissions[0]! };
}

/** All of it, so that one more mount, variable, or right fails the test. */
function containerFor({ phase }: PhaseRequest) {
  const isLive = phase === 'live';
  return {
    Image: expect.stringMatching(/^dsc-grade:[\da-f]{12}$/),
    Entrypoint: ['node', expect.stringMatching(/^\/opt\/dsc\/.*\/sandbox\.[jt]s$/), '/sandbox', '10001'],
    User: isLive ? '0:0' : '10001:0',
    Env: [
      'HOME=/sandbox',
      'NODE_COMPILE_CACHE=/sandbox/.cache/dsc/compiled',
      'GOPROXY=off',
      'CARGO_NET_OFFLINE=true',
      'MAVEN_ARGS=--offline',
    ],
    Labels: { 'dsc.grader': String(process.pid) },
    OpenStdin: true,
    StdinOnce: true,
    HostConfig: {
      Init: true,
      AutoRemove: true,
      NetworkMode: 'none',
      ReadonlyRootfs: true,
      CapDrop: ['ALL'],
      CapAdd: isLive ? ['SETUID', 'SETGID', 'KILL', 'CHOWN', 'DAC_OVERRIDE'] : [],
      SecurityOpt: ['no-new-privileges:true'],
      Tmpfs: { '/sandbox': `exec,mode=775,size=${512 * MiB}`, '/tmp': `exec,size=${512 * MiB}` },
      Memory: 1536 * MiB,
      MemorySwap: 1536 * MiB,
      PidsLimit: 512,
      Ulimits: [{ Name: 'core', Soft: 0, Hard: 0 }],
      LogConfig: { Type: 'none', Config: {} },
    },
  };
}

test.for(Object.entries(WORK))(
  '%s, each phase gets a new, read-only container with limits, and without a network or your files',
  async ([, work]) => {
    const engine = await MadeUpEngine.start();
    const { requests, row } = await grade(engine, work);
    expect(row.status).toBe('graded');
    expect(new Set(requests.map(({ phase }) => phase))).toEqual(new Set(['virtual', 'live']));
    expect(engine.created).toEqual(requests.map(containerFor));
    expect(engine.containers.size).toBe(0);
    // No Dockerfile of theirs was built.
    expect(engine.builds).toEqual([]);
  },
);

// On other systems, building the image would download esbuild for Linux.
test.runIf(isLinux)("the image has only dsc's files, which the nodes' user can't open", async () => {
  const engine = await MadeUpEngine.start();
  engine.hasImage = (name) => !name.startsWith('dsc-grade:');
  await grade(engine, WORK['from scratch']);
  expect(engine.builds).toHaveLength(1);
  expect(engine.builds[0]!.includes(`${THEIRS}\0`)).toBe(false);
  const outside: Record<string, unknown> = {};
  for await (const entry of Readable.from(engine.builds).pipe(extract())) {
    const { name, mode, uid, gid } = entry.header;
    if (!/^opt\/dsc\/./.test(name)) outside[name] = { mode, uid, gid };
    entry.resume();
  }
  expect(Object.keys(outside)).toEqual(['opt', 'opt/dsc', 'opt/esbuild', 'Dockerfile']);
  expect(outside['opt/dsc']).toEqual({ mode: 0o750, uid: 0, gid: 0 });
});

test.for([
  [MiB, []],
  [MiB + 1, ['It printed too much.']],
] as const)('a phase can print 1 MiB on both streams together: %i bytes', async ([bytes, notes]) => {
  const engine = await MadeUpEngine.start();
  const { row } = await grade(engine, { ...WORK.guided, flags: ['--timeout=60'] }, (request, container) => {
    const report = reportOn(request);
    container.print('x'.repeat(MiB / 2), 'stderr');
    container.print('x'.repeat(bytes - MiB / 2 - report.length));
    container.print(report);
    // Over the limit, it's dsc that has to end the phase.
    if (bytes <= MiB) container.exit();
  });
  expect(row.notes.filter((note) => note.includes('printed'))).toEqual(notes);
  expect(engine.containers.size).toBe(0);
});

test('a phase that never ends is removed when the time is up', async () => {
  const engine = await MadeUpEngine.start();
  const { row } = await grade(engine, { ...WORK.guided, flags: ['--timeout=1'] }, () => {});
  expect(row).toMatchObject({ points: null, notes: expect.arrayContaining(['It was stopped after 1 s.']) });
  expect(engine.containers.size).toBe(0);
});

test('without --timeout, all phases of a submission share 20 minutes', async () => {
  const timers = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  await grade(await MadeUpEngine.start(), WORK.guided);
  expect(timers.mock.calls.filter(([, ms]) => ms === 20 * 60_000)).toHaveLength(1);
});

test('points and reports are made outside, whatever else a container says', async () => {
  const { row, cwd } = await grade(await MadeUpEngine.start(), WORK.guided, (request, container) => {
    const outcomes = {
      ...Object.fromEntries(request.ids.map((id) => [id, 'failed'])),
      'whole-system': 'passed',
    };
    container.print(reportOn(request, { outcomes, points: 12, status: 'graded', notes: ['Well done.'] }));
    container.exit();
  });
  expect(row).toMatchObject({ status: 'graded', points: 0 });
  expect(Object.values(await readTree(join(cwd, 'grades'))).join()).not.toContain('Well done.');
});

test("reports aren't written inside a submission, where a link could redirect them", async () => {
  const cwd = await temporaryFolder();
  await writeTree(cwd, { 'ann/retry.ts': THEIRS });
  const { stderr } = await dsc(['grade', '1', 'ann', '--output=ann/out'], cwd);
  expect(stderr).toContain('The reports would be inside the submission');
  expect(Object.keys(await readTree(cwd))).toHaveLength(1);
});
