import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { finishedProjects, patchedFiles } from '../../../accuracy/finished-projects.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import type { BrokenProperty } from '../../../src/verify/outcome.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { projectFolder } from '../../support/projects.ts';
import { repeats } from '../../support/repeats.ts';

const PROJECTS = await finishedProjects();

/** A course folder with one of the programs in accuracy/projects. */
async function folderWith(name: string, session?: number) {
  const project = PROJECTS.find((each) => each.name === name)!;
  const { course, program } = await projectFolder(session ?? project.lesson.number, project.language);
  const files = await patchedFiles(project);
  await writeTree(program, files);
  const [own] = files.keys();
  /** @returns the place of the first changed line */
  const edit = async (text: string, by: string, file = own!) => {
    const path = join(program, file);
    const [before, ...after] = (await readFile(path, 'utf8')).split(text);
    expect(after).toHaveLength(1);
    await writeFile(path, before + by + after[0]);
    return `${path}:${before!.split('\n').length}`;
  };
  const verify = (...more: string[]) =>
    dsc(['verify', 'random-runs', '--simulated', '--seed', '1', ...more], course);
  const result = async () => json<VerifyOutput>(await verify('--json')).results[0]!;
  return { course, program, edit, verify, result };
}

test('a broken rule has its words, its section, a timeline of three nodes, and a command that repeats it', async () => {
  const { course, verify } = await folderWith('store-ts-2/wrong-09-indexes-sorted-as-text');
  const { stdout, exitCode } = await verify();
  expect(exitCode).toBe(1);
  expect(stdout).toMatch(/ms +node1 +node2 +node3\n/);
  expect(stdout).toMatch(/commitIndex=\d\d+\n/);
  expect(stdout).toMatch(/✖ Stage 27 of 28: A leader commits only what a majority has\n/);
  expect(stdout).toContain('dsc book store#commit');
  const report = (text: string) => /Timeline.*Again/s.exec(text)![0];
  const again = /Again +dsc (.*) \(/.exec(stdout)![1]!.split(' ');
  expect(report((await dsc(again, course)).stdout)).toBe(report(stdout));
  expect((await dsc(['replay'], course)).stdout).toContain('Replicate');
});

const TS_RESPONSE = 'follower.responded = true;';
const TS_NEWS = 'follower.nextIndex !== before && follower.nextIndex <= lastIndex(node.log)';
const PY_RESPONSE = 'node.heard.add(peer)';

test.each([
  ...repeats([
    ['consensus-ts', TS_RESPONSE, 'if (!data.success) sent.entries[99].index;', /exception/],
    ['consensus-py-2', PY_RESPONSE, 'msg.data.success or sent.data.entries[99]', /exception/],
    ['store-ts-2', 'this.onDisk = index;', 'this.onDisk = this.missing.index;', /exception/],
  ] as const),
  ...repeats([
    ['consensus-ts', TS_RESPONSE, 'while (!data.success);', /finishes every step/],
    ['consensus-py-2', PY_RESPONSE, 'while not msg.data.success: pass', /finishes every step/],
  ] as const),
])('%s: instead of `%s`, `%s` fails with its line', async (name, text, by, property) => {
  const { edit, result } = await folderWith(name);
  const place = await edit(text, by);
  expect(await result()).toMatchObject({
    property: expect.stringMatching(property),
    verdict: 'fail',
    outcome: { blame: { place } },
  });
});

test.each(
  repeats([
    ['consensus-ts', TS_NEWS, 'true'],
    ['consensus-py-2', PY_RESPONSE, `${PY_RESPONSE}; send_entries(node, peer, fx)`],
  ] as const),
)('%s: a flood is a failure, with the code that sends it', async (name, text, by) => {
  const { edit, result } = await folderWith(name);
  await edit(text, by);
  const { property, outcome } = await result();
  expect(property).toBe("Nodes don't flood each other");
  expect((outcome as BrokenProperty).blame!.place).toMatch(/core\.(ts|py):\d+$/);
  expect((outcome as BrokenProperty).evidence[0]).toMatch(/^called from consensus\/core/);
});

test.each(
  repeats([
    [
      'consensus-ts',
      'votes: new Set(),',
      'votes: VOTES,',
      'function envelope(',
      'const VOTES = new Set();\n',
    ],
    [
      'consensus-py-2',
      'node.votes = {node.id}',
      'VOTES.clear(); VOTES.add(node.id); node.votes = VOTES',
      'def majority(',
      'VOTES = set()\n',
    ],
  ] as const),
)("%s: each node has its own module's variables", async (name, text, by, next, declaration) => {
  const { edit, result } = await folderWith(name, 8);
  await edit(text, by);
  await edit(next, declaration + next);
  expect(await result()).toMatchObject({ verdict: 'pass' });
});

/** `take` returns a copy, and ruins the original, which shows if anyone else still uses it. */
const TS_TAKE = `
function take(value) {
  if (typeof value !== 'object' || value === null) return value;
  const copy = Array.isArray(value) ? [] : {};
  for (const name of Object.keys(value)) [copy[name], value[name]] = [take(value[name]), null];
  return copy;
}`;
const PY_TAKE = `
def take(value):
    if isinstance(value, list):
        return [take(value.pop(0)) for _ in list(value)]
    if isinstance(value, dict):
        return {name: take(value.pop(name)) for name in list(value)}
    fields = {name: take(getattr(value, name)) for name in getattr(value, "__dataclass_fields__", ())}
    for name in fields:
        setattr(value, name, None)
    return type(value)(**fields) if fields else value`;

/** By project: a file, and code to add to it. */
const TAKERS = {
  'consensus-ts': [
    'consensus/core.ts',
    `${TS_TAKE}
const [realStep, realCreate] = [step, createState];
step = (node, input) => realStep(node, { ...input, message: take(input.message) });
createState = (id, peers, saved, limit) => realCreate(id, peers, take(saved), limit);`,
  ],
  'consensus-py-2': [
    'consensus/core.py',
    `${PY_TAKE}
def step(node, input, real=step):
    if hasattr(input, "message"):
        object.__setattr__(input, "message", take(input.message))
    return real(node, input)
def create_state(id, peers, saved, limit, real=create_state):
    return real(id, peers, take(saved), limit)`,
  ],
  'store-ts-2': [
    'store/replicated/dispatcher.ts',
    `${TS_TAKE}
const { receive } = Dispatcher.prototype;
Dispatcher.prototype.receive = async function (message) {
  const reply = await receive.call(this, take(message));
  setTimeout(() => take(reply), 1);
  return reply;
};`,
  ],
  'store-py': [
    'store/replicated/dispatcher.py',
    `${PY_TAKE}
import asyncio
async def receive(self, message, real=Dispatcher.receive):
    reply = await real(self, take(message))
    asyncio.get_running_loop().call_later(0.001, take, reply)
    return reply
Dispatcher.receive = receive`,
  ],
} as const;

test.each(repeats(Object.entries(TAKERS)))(
  '%s: a node shares no object with another node, or with its disk',
  async (name, [file, code]) => {
    const { program, result } = await folderWith(name);
    await appendFile(join(program, file), code);
    expect(await result()).toMatchObject({ outcome: { kind: 'passed' } });
  },
);

test("a failure doesn't count if the learner's shell does more than ours, but a print or a comment is no excuse", async () => {
  const { edit, result } = await folderWith('consensus-ts', 8);
  await edit('node.votedFor = from;\n  effects.persist = true;', 'node.votedFor = from;');
  const shell = 'consensus/shell.ts';
  await edit(
    'await this.#storage.sync();',
    "// Why?\nconsole.log('saving');\nawait this.#storage.sync();",
    shell,
  );
  expect(await result()).toMatchObject({ verdict: 'fail' });
  await edit('if (steps.some(({ effects }) => effects.persist)) ', '', shell);
  const why = expect.stringContaining(shell);
  expect((await result()).outcome).toMatchObject({ kind: 'not-judged', reason: 'own-plumbing', why });
});
