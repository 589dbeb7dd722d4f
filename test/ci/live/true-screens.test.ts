/** Compares what the panel and `dsc top` say with what the nodes say: with data, during a fault, and after it. */
import { Chalk } from 'chalk';
import { expect, onTestFinished, test } from 'vitest';
import { WorkspaceBackend } from '../../../src/book/server/panel-backend.ts';
import { renderFrame } from '../../../src/cli/top/frame.ts';
import { availableSessions, loadLesson } from '../../../src/course/lessons/sessions.ts';
import type { UncheckedJson } from '../../../src/machine/json.ts';
import { ClusterModel } from '../../../src/observe/model/cluster-model.ts';
import { requireStack } from '../../../src/session/session-target.ts';
import type { NodeStatus } from '../../../src/stack/bare-stack.ts';
import { FROM_DSC } from '../../../src/stack/http.ts';
import type { Stack } from '../../../src/stack/stack.ts';
import { chatClient } from '../../../src/systems/chat/client.ts';
import { CLIENT } from '../../../src/systems/events.ts';
import { nodeWords, ringSvg } from '../../../src/web/drawing/ring.ts';
import { dsc } from '../../support/dsc.ts';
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
  truth(node: string, get: Get): Promise<Truth>;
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
      rows: [`${node} ${mode} 3 \\d\\d% 1 key=${value}`],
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
      rows: [`${node} ${commitIndex}/${lastLogIndex} .* key=${value}`],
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
  async truth(node, get) {
    const { state, currentTerm, votedFor, commitIndex, lastLogIndex } = await get('/status');
    const row = `${node} ${state} ${currentTerm} ${votedFor ?? 'nobody'} ${commitIndex}/${lastLogIndex}( .*)?`;
    return { rows: [row], circle: [state, `term ${currentTerm}`] };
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

test.each(repeats(await availableSessions()))(
  'in session %d, the screens say what the nodes say',
  async (session) => {
    const course = await temporaryFolder();
    const run = (command: string) => dsc(command.split(' '), course, SETTINGS);
    onTestFinished(async () => void (await run('stop')));
    const lang = session % 3 === 0 ? 'py' : 'ts';
    expect(await run(`start ${session} --solution --lang ${lang} --runtime process --yes`)).toMatchObject({
      exitCode: 0,
    });
    const { stack } = await requireStack(course);
    const model = new ClusterModel();
    const backend = new WorkspaceBackend(course);
    backend.watch((event) => model.handle(JSON.parse(JSON.stringify(event))), new AbortController().signal);
    onTestFinished(() => backend.end());

    const requests = () =>
      model.messages.filter(({ from }) => from === CLIENT).map(({ to, topic }) => `${to} ${topic}`);
    await expect.poll(() => model.view).toBeDefined();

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

    const { breakIt, withoutLeader } = await loadLesson(session);
    const haveLeader = async () => (await stack.status()).every(({ health }) => health?.leader);
    if (!withoutLeader) await expect.poll(haveLeader).toBe(true);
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

    const fault = breakIt.commands[0]!.replace(/^dsc | --.*/g, '');
    expect(await run(fault)).toMatchObject({ exitCode: 0 });
    await writeAndCompare();
    expect(model.faults).toHaveLength(1);

    await run('chaos heal');
    await run('chaos restart');
    await writeAndCompare();
    expect(requests().filter((request) => !sent.has(request))).toEqual([]);
  },
);

async function joinAt(node: string, stack: Stack) {
  const client = await chatClient(stack, { node, userId: `at-${node}`, roomId: 'garden' });
  onTestFinished(() => client.stop());
  client.start();
  return client;
}

/** The panel lays out the same table as `dsc top`, so only its circles need a look of their own. */
async function compare(model: ClusterModel, stack: Stack, truth: Case['truth']): Promise<void> {
  const frame = renderFrame(model, { width: 200, height: 60, paint: new Chalk({ level: 0 }), keys: [] });
  const lines = frame.map((line) => line.replace(/ +/g, ' ').trim());
  const faults = (await stack.faults.inForce()).map(({ what }) => `⚡ ${what}`);
  expect(lines.filter((line) => line.startsWith('⚡'))).toEqual(faults);
  for (const [index, node] of (await stack.status()).entries()) {
    const get: Get = async (path) => (await fetch(node.url + path, { headers: FROM_DSC })).json();
    const { rows, circle } =
      node.state.status === 'running' ? await truth(node.name, get) : ifDown(node, lines);
    for (const row of rows) expect(lines).toContainEqual(expect.stringMatching(`^${row}$`));
    if (circle) expect(nodeWords(model, model.nodes[index]!)).toEqual(circle);
  }
}

/** Nothing is known about such a node, so if it has a row, that has no numbers. */
function ifDown({ name, state }: NodeStatus, lines: readonly string[]): Truth {
  const hasRow = lines.some((line) => line.startsWith(`${name} `) || line.startsWith(`garden at ${name}`));
  return { rows: hasRow ? [`${name}( \\?)+`] : [], circle: [state.status === 'paused' ? 'paused' : 'dead'] };
}
