/** Compares what the panel and `dsc top` say with what the nodes say: with data, faults, and bugs. */
import { randomInt } from 'node:crypto';
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Chalk } from 'chalk';
import { expect, onTestFinished, test } from 'vitest';
import { alter, mutantsOf } from '../../../accuracy/alteration.ts';
import { WorkspaceBackend } from '../../../src/book/server/panel-backend.ts';
import { renderFrame } from '../../../src/cli/top/frame.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { availableSessions, loadLesson } from '../../../src/course/lessons/sessions.ts';
import { rethrowIfBug } from '../../../src/machine/bugs.ts';
import type { UncheckedJson } from '../../../src/machine/json.ts';
import { sleep } from '../../../src/machine/wait.ts';
import type { ClusterEvent } from '../../../src/observe/model/events.ts';
import { violationsIn } from '../../../src/observe/model/violations.ts';
import { WorkspaceModel } from '../../../src/observe/model/workspace-model.ts';
import { buildRequest } from '../../../src/scenario/request-items.ts';
import { leaderAmong } from '../../../src/session/faults/choose-victim.ts';
import { requireStack } from '../../../src/session/session-target.ts';
import type { NodeStatus } from '../../../src/stack/bare-stack.ts';
import { FROM_DSC, httpRequest } from '../../../src/stack/http.ts';
import { HEADINGS, type LogOptions } from '../../../src/stack/runtime.ts';
import type { Stack } from '../../../src/stack/stack.ts';
import { chatClient } from '../../../src/systems/chat/client.ts';
import { CLIENT } from '../../../src/systems/events.ts';
import { nodeWords, ringSvg } from '../../../src/web/drawing/ring.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** What the screens have to say about one node. */
interface Truth {
  /** Patterns for whole rows of the session's table, with one space between cells. */
  rows: string[];
  /** The words in its circle, if the node's own responses tell. */
  circle?: string[];
}

type Get = (path: string) => Promise<UncheckedJson>;

interface Case {
  /** How many pairs of nodes talk. */
  wires: number;
  /** Sent to every node, with `{n}` replaced by a new number. A chat gets messages instead. */
  write?: string;
  /** @param lines those of `dsc top` */
  truth(node: string, get: Get, lines: readonly string[]): Promise<Truth>;
}

const messaging: Case = {
  wires: 3,
  write: 'POST /send to=node3 type=add data.n:={n}',
  async truth(node, get) {
    const inbox: UncheckedJson[] = await get('/inbox');
    const counter = inbox.reduce((sum, { data }) => sum + data.n, 0);
    const last = inbox.length > 0 ? ` add from ${inbox.at(-1).from}` : '';
    return { rows: [`${node} ${inbox.length} ${counter}${last}`], circle: [`counter ${counter}`] };
  },
};

const queue: Case = {
  wires: 4,
  write: 'POST /task id=t{n} data=hello',
  async truth(node, get) {
    if (node !== 'broker') return { rows: [], circle: node === 'producer' ? [] : ['idle'] };
    const stats = await get('/stats');
    const rows = ['pending', 'processing', 'completed', 'failed'].map(
      (status) => `${status} ${stats[status]}( .*)?`,
    );
    return { rows, circle: [] };
  },
};

const ring: Case = {
  wires: 3,
  write: 'PUT /key value:={n}',
  async truth(node, get) {
    const [{ value, version }] = await get('/_local');
    const { mode } = await get('/health');
    return {
      rows: [`${node} ${mode} 3 \\d\\d% 1 ≠?key=${value}`],
      circle: [`key=${value}`, `version ${version}`],
    };
  },
};

const replicas: Case = {
  wires: 3,
  write: 'PUT /key value:={n}',
  async truth(node, get) {
    const { role, term, commitIndex, lastLogIndex } = await get('/health');
    const log: UncheckedJson[] = await get('/_log');
    const { value } = log.slice(0, commitIndex).findLast(({ key }) => key === 'key');
    return {
      rows: [`${node} ${commitIndex}/${lastLogIndex} .* [≠✖]?key=${value}`],
      circle: [`key=${value}`, role, `term ${term}`],
    };
  },
};

const chat: Case = {
  wires: 1,
  async truth(node, get) {
    const [{ sequencer, sequenceNumber }] = await get('/rooms');
    const present: UncheckedJson[] = await get('/rooms/garden/presence');
    const numbers = sequencer ? `${sequencer} ${sequenceNumber} ` : '';
    return { rows: [`garden at ${node} ${numbers}${present.map(({ userId }) => userId).join(', ')}`] };
  },
};

const raft: Case = {
  wires: 3,
  write: 'GET /status',
  async truth(node, get, lines) {
    const { state, currentTerm, votedFor, commitIndex, lastLogIndex } = await get('/status');
    const row = `${node} ${currentTerm} ${votedFor ?? 'nobody'} ${commitIndex}/${lastLogIndex}`;
    const log: UncheckedJson[] = lastLogIndex > 0 ? await get('/log') : [];
    // The screen has a part of the log, in which each entry stands below its place in the log.
    const columns = lines.join().matchAll(/Entry (\d+)/g);
    const entries = [...columns].flatMap(([, position]) => {
      if (Number(position) > log.length) return [];
      const { index, term, command } = log[Number(position) - 1];
      const words = command ? `${command.key}=${command.value}` : 'no-op';
      const misplaced = index === Number(position) ? '' : `, index ${index}`;
      return ` [≠✖]?${words} \\(${term}${misplaced}\\)${Number(position) === commitIndex ? '\\|' : ''}`;
    });
    return { rows: [`${row}${entries.join('')}( …)?`], circle: [state, `term ${currentTerm}`] };
  },
};

const CASES: Readonly<Record<number, Case>> = {
  1: messaging,
  2: queue,
  3: ring,
  4: replicas,
  5: replicas,
  6: { ...chat, wires: 0 },
  7: chat,
  8: raft,
  9: { ...raft, write: 'POST /command key=key value:={n}' },
  10: { ...raft, write: 'PUT /kv/key value:={n}' },
};

/** Slower elections leave time to compare terms. In mode ap, each side of a partition has its own value. */
const SETTINGS = { MODE: 'ap', ELECTION_MIN_MS: '1500', ELECTION_MAX_MS: '3000' };

/** Starts nodes, and follows them as the panel and `dsc top` do. @param mutant the id of one of the session's */
async function watch(
  session: number,
  { mutant, settings = SETTINGS }: { mutant?: string; settings?: Record<string, string> } = {},
) {
  const course = await temporaryFolder();
  const run = (command: string) => dsc(command.split(' '), course, settings);
  onTestFinished(async () => void (await run('stop')));
  const lang = session % 3 === 0 && !mutant ? 'py' : 'ts';
  const start = `start ${session} --lang ${lang} --runtime process --yes`;
  if (mutant) {
    await run(start);
    await writeMutant(course, session, mutant);
  }
  expect(await run(mutant ? start : `${start} --solution`)).toMatchObject({ exitCode: 0 });
  const { stack } = await requireStack(course);
  const model = new WorkspaceModel();
  /** Every sentence about a broken rule that a screen could have shown so far. */
  const violations = new Set<string>();
  const backend = new WorkspaceBackend(course);
  const handle = (event: ClusterEvent) => {
    model.handle(JSON.parse(JSON.stringify(event)));
    for (const { text } of violationsIn(model)) violations.add(text);
  };
  backend.watch(handle, new AbortController().signal);
  onTestFinished(() => backend.end());
  await expect.poll(() => model.view).toBeDefined();
  const haveLeader = async () => (await stack.status()).every(({ health }) => health?.leader);
  if (!(await loadLesson(session)).withoutLeader) await expect.poll(haveLeader).toBe(true);
  return { run, stack, model, violations };
}

async function writeMutant(course: string, session: number, id: string): Promise<void> {
  await writeSolution(course, session);
  const mutant = (await mutantsOf(session)).find((each) => each.id === id)!;
  const file = join(course, 'typescript', mutant.file);
  await writeFile(file, alter(mutant, await readFile(file, 'utf8')));
}

test.each(repeats(await availableSessions()))(
  'in session %d, the screens say what the nodes say',
  async (session) => {
    const { run, stack, model, violations } = await watch(session);
    const requests = () =>
      model.messages.filter(({ from }) => from === CLIENT).map(({ to, topic }) => `${to} ${topic}`);

    const { write, wires, truth } = CASES[session]!;
    const people = write ? [] : await Promise.all(stack.services.map((node) => joinAt(node, stack)));
    let written = 0;
    const writeAndCompare = async () => {
      for (const person of people) person.send(`message ${++written}`);
      for (const { name, health } of await stack.status()) {
        if (write && health) await run(`call ${name} ${write.replace('{n}', String(++written))}`);
      }
      await expect.poll(() => compare(model, stack, truth), { interval: 200 }).toBeUndefined();
    };

    await writeAndCompare();
    expect(ringSvg(model, { now: Date.now() }).match(/class="wire/g) ?? []).toHaveLength(wires);

    for (const node of stack.services) await fetch(`${stack.url(node)}/health?by=curl`);
    const topics = [
      ...(write ? [write.split(' ', 2).join(' ')] : ['join', 'message']),
      'GET /health?by=curl',
    ];
    const sent = new Set(stack.services.flatMap((node) => topics.map((topic) => `${node} ${topic}`)));
    await expect.poll(() => new Set(requests())).toEqual(sent);
    // A chat's client can send a frame again.
    if (write) expect(requests()).toHaveLength(sent.size);

    expect(await run('chaos delay 300ms')).toMatchObject({ exitCode: 0 });
    await writeAndCompare();
    await run('chaos heal');

    const { breakIt } = await loadLesson(session);
    const fault = breakIt.commands[0]!.replace(/^dsc | --.*/g, '');
    expect(await run(fault)).toMatchObject({ exitCode: 0 });
    await writeAndCompare();
    expect(model.faults).toHaveLength(1);

    await run('chaos heal');
    await run('chaos restart');
    await writeAndCompare();
    expect(requests().filter((request) => !sent.has(request))).toEqual([]);
    expect(violations).toEqual(new Set());
  },
);

type Watched = Awaited<ReturnType<typeof watch>>;

interface Bug {
  session: number;
  mutant: string;
  /** Makes the bug leave its traces. */
  provoke(watched: Watched): Promise<unknown>;
  /** What `dsc top` has to show of them. */
  shows: RegExp;
}

const twice =
  (command: string) =>
  async ({ run }: Watched) => [await run(command), await run(command)];

/** Writes to a leader that's cut off, and then to its successor. */
function writeOnBothSides(method: string, path: string) {
  return async ({ stack }: Watched) => {
    const old = leaderAmong(await stack.status())!.node;
    const write = async (node: string, value: string) => {
      const body = JSON.stringify({ key: 'key', value });
      return (await fetch(stack.url(node) + path, { method, body })).status;
    };
    await stack.faults.inject({ kind: 'isolate', node: old });
    await write(old, 'straw');
    const others = stack.services.filter((node) => node !== old);
    await expect.poll(() => Promise.all(others.map((node) => write(node, 'slate')))).toContain(200);
  };
}

const BUGS: Bug[] = [
  {
    session: 1,
    mutant: 'no-memory',
    provoke: twice('call node2 POST /message id=pizza type=add from=node1 to=node2 data.n:=1'),
    shows: /node2 running ✖.*✖ Broken rule: node2 has handled the message pizza more than once/s,
  },
  {
    session: 2,
    mutant: 'retries-for-ever',
    provoke: ({ run }) => run('call broker POST /task id=poison data.op=fail data.times:=99'),
    shows: /poison.* \(retry ([4-9]|\d\d)\)/,
  },
  {
    session: 4,
    mutant: 'one-is-a-majority',
    provoke: writeOnBothSides('PUT', '/key'),
    shows: /✖ Broken rule, seen at .*: Two entries were committed at index.*✖ diverged ✖key=straw/s,
  },
  {
    session: 7,
    mutant: 'numbers-from-nought',
    async provoke({ stack }) {
      for (const node of stack.services) (await joinAt(node, stack)).send('hello');
    },
    shows: /garden at chat\d chat\d [01] /,
  },
  {
    session: 9,
    mutant: 'never-cuts',
    async provoke(watched) {
      await writeOnBothSides('POST', '/command')(watched);
      await watched.run('chaos heal');
    },
    shows: /Two entries were committed at index.*✖key=straw/s,
  },
];

test.each(repeats(BUGS))(
  'in session $session, the screens show what $mutant does',
  async ({ session, mutant, provoke, shows }) => {
    const watched = await watch(session, { mutant });
    const { model, stack } = watched;
    await provoke(watched);
    await expect.poll(() => topLines(model).join('\n')).toMatch(shows);
    await expect.poll(() => compare(model, stack, CASES[session]!.truth), { interval: 200 }).toBeUndefined();
  },
);

test('a commit that a wipe has lost stays marked, also in dsc status, until all nodes are restarted', async () => {
  const { run, stack, model, violations } = await watch(10, { settings: {} });
  const inStatus = async () =>
    json<StatusOutput>(await run('status --json')).violations.map(({ text }) => text);
  // Starting with empty disks isn't a wipe, and explains nothing.
  expect((await stack.history())!.wipedAt).toEqual({});
  const leader = leaderAmong(await stack.status())!.node;
  const [wiped, behind] = stack.services.filter((node) => node !== leader);
  await run(`chaos kill ${behind}`);
  await run(`call ${leader} PUT /kv/roof value=slate`);
  await expect.poll(() => topLines(model).join()).toMatch(/roof=slate \(\d+\)\|/);
  await run(`chaos kill ${leader}`);
  await run(`chaos restart ${wiped} --wipe`);
  await run(`chaos restart ${behind}`);
  await expect.poll(() => [...violations].join()).toContain(`The data of ${wiped} had been wiped`);
  // Now all logs agree.
  await run(`chaos restart ${leader}`);
  await run(`chaos restart ${wiped}`);
  expect(await inStatus()).toEqual([...violations]);
  expect(topLines(model).join(' ')).toContain([...violations][0]);
  await run(`chaos restart ${behind}`);
  expect(await inStatus()).toEqual([]);
  await expect.poll(() => violationsIn(model)).toEqual([]);
});

test('a wipe of all nodes loses the delayed messages, and a screen that opens later dates it correctly', async () => {
  const { run, stack } = await watch(1);
  await run('chaos delay 60s');
  await run('call node1 POST /send to=node2 type=add data.n:=1 deadlineMs:=100');
  await run('chaos restart all --wipe');
  const outcomes = async () => (await stack.proxy.messages(0)).map(({ outcome }) => outcome);
  await expect.poll(async () => new Set(await outcomes())).toEqual(new Set(['request-lost']));
  expect(await stack.faults.inForce()).toHaveLength(1);

  const timeOfWipe = async (options: LogOptions) => {
    for await (const { text, at } of stack.logs('node1', options))
      if (text.includes(HEADINGS.wiped)) return at;
    return null;
  };
  await expect.poll(() => timeOfWipe({})).not.toBeNull();
  expect(await timeOfWipe({ follow: true })).toBe(await timeOfWipe({}));
});

test("a trace isn't lost if the node has printed something without a newline", async () => {
  const { run, stack, model } = await watch(1);
  const trace = JSON.stringify({ ts: 1.5, node: 'node1', event: 'state', status: 'fine' });
  const output = await stack.outputFromNow('node1');
  await appendFile(join(stack.home, 'logs', 'node1.log'), `half a line${trace}\n`);
  expect(await output()).toEqual(['half a line', trace]);
  expect((await run('logs node1')).stdout).toMatch(/half a line\n.* state status="fine"/);
  await expect.poll(() => model.lines.at(-1)).toMatchObject({ trace: 'state', at: 1.5 });
});

/** Long enough for two or three faults. It's done before and after a wipe. */
const RANDOM_FAULTS_MS = 7_000;

test.each(repeats([1, 3, 4, 5, 8, 9, 10]))(
  'in session %d, our solution never gets the mark of a broken rule, under random faults, a wipe, and load',
  async (session) => {
    // With the usual timeouts, a fault is long enough for an election.
    const { run, stack, model, violations } = await watch(session, { settings: { MODE: 'ap' } });
    const [method = '', path = '', ...items] = CASES[session]!.write!.split(' ');
    const ended = new AbortController();
    const writeTo = async (node: string) => {
      for (let n = 1; !ended.signal.aborted; n++) {
        const request = buildRequest({
          data: undefined,
          method,
          path,
          items: items.map((item) => item.replace('{n}', `${n}`)),
        });
        await httpRequest(method, stack.url(node) + path, { ...request, timeoutMs: 500 }).catch(rethrowIfBug);
        await sleep(20, ended.signal);
      }
    };
    const load = Promise.all(stack.services.map(writeTo));
    const seed = randomInt(1_000_000);
    const faults = (next: number) => `chaos random --for ${RANDOM_FAULTS_MS}ms --seed ${seed + next}`;
    onTestFinished(() => ended.abort());
    for (const command of [faults(0), 'chaos restart all --wipe', faults(1)]) await run(command);
    ended.abort();
    await load;
    expect(model.marks.length).toBeGreaterThan(2);
    expect(violations, `with seed ${seed}`).toEqual(new Set());
  },
);

async function joinAt(node: string, stack: Stack) {
  const client = await chatClient(stack, { node, userId: `at-${node}`, roomId: 'garden' });
  onTestFinished(() => client.stop());
  client.start();
  return client;
}

/** With one space between cells. */
function topLines(model: WorkspaceModel): string[] {
  const frame = renderFrame(model, { width: 200, height: 60, paint: new Chalk({ level: 0 }), keys: [] });
  return frame.map((line) => line.replace(/ +/g, ' ').trim());
}

/** The panel lays out the same table as `dsc top`, so only its circles need a look of their own. */
async function compare(model: WorkspaceModel, stack: Stack, truth: Case['truth']): Promise<void> {
  const lines = topLines(model);
  const faults = (await stack.faults.inForce()).map(({ what }) => `⚡ ${what}`);
  expect(lines.filter((line) => line.startsWith('⚡'))).toEqual(faults);
  for (const [index, node] of (await stack.status()).entries()) {
    const get: Get = async (path) => (await fetch(node.url + path, { headers: FROM_DSC })).json();
    const { rows, circle } =
      node.state.status === 'running' ? await truth(node.name, get, lines) : ifDown(node, lines);
    for (const row of rows) expect(lines).toContainEqual(expect.stringMatching(`^${row}$`));
    if (circle) expect(nodeWords(model, model.nodes[index]!)).toEqual(circle);
  }
}

/** Nothing is known about such a node, so if it has a row, that has no numbers. */
function ifDown({ name, state }: NodeStatus, lines: readonly string[]): Truth {
  const hasRow = lines.some((line) => line.startsWith(`${name} `) || line.startsWith(`garden at ${name}`));
  return { rows: hasRow ? [`${name}( \\?)+`] : [], circle: [state.status === 'paused' ? 'paused' : 'dead'] };
}
