/** From the nodes' answers to what `dsc top` prints: what gets the mark of a broken rule, and what's only a difference. */
import { expect, test } from 'vitest';
import { systemLines } from '../../../../src/cli/top/system-lines.ts';
import type { NodeView } from '../../../../src/observe/model/node-view.ts';
import { SafetyRecord } from '../../../../src/observe/model/safety-record.ts';
import { violationsIn, violationWords } from '../../../../src/observe/model/violations.ts';
import { commitClaim, committedEntry, conflictWords } from '../../../../src/systems/claims.ts';
import type { Asker, NodeState } from '../../../../src/systems/probe.ts';
import { systemNamed } from '../../../../src/systems/systems.ts';

/** What each node responds, by the path without its query. */
type Answers = Record<string, Record<string, unknown>>;

async function screenOf(name: string, session: number, answers: Answers) {
  const system = systemNamed(name);
  const health = new Map(Object.entries(answers).map(([node, said]) => [node, Object(said['/health'])]));
  const nodes = [...health].map(
    ([name, { role, term }]): NodeState => ({ name, status: 'running', responds: true, role, term }),
  );
  const ask = async (node: string, path: string) => {
    const answer = answers[node]![path] ?? answers[node]![path.split('?')[0]!];
    const from = /from=(\d+)/.exec(path)?.[1];
    return from ? (answer as unknown[]).slice(Number(from) - 1) : answer;
  };
  const view = await system.probe(session).poll({ nodes, health, asker: { ask } as Asker });
  const cluster = { system: name, services: Object.keys(answers) };
  const record = new SafetyRecord(cluster);
  record.add({ nodes, view }, 1);
  const violations = violationsIn({
    cluster,
    nodes: nodes as NodeView[],
    view,
    safetyViolations: record.violations,
  });
  const lines = systemLines(view, violations, 100).map((line) => line.replace(/ +/g, ' '));
  return { sentences: violations.map(({ text }) => text), lines };
}

const leads = (term: number) => ({ '/health': { role: 'leader', term } });

test.each([
  ['store', 4],
  ['consensus', 8],
])('%s: several leaders are an error only within one term', async (system, session) => {
  const sentences = async (...terms: number[]) => {
    const answers = Object.fromEntries(terms.map((term, at) => [`node${at + 1}`, leads(term)]));
    return (await screenOf(system, session, answers)).sentences;
  };
  expect(await sentences(3, 4, 5)).toEqual([]);
  expect(await sentences(4, 5, 4)).toEqual(['node1 and node3 both led in term 4.']);
});

/** @param log each entry's term, value, and if it isn't its position, its index */
function raftNode(
  commitIndex: unknown,
  log: [term: unknown, value: unknown, index?: unknown][],
  state = 'follower',
) {
  return {
    '/status': { state, currentTerm: 3, votedFor: null, commitIndex, lastLogIndex: log.length },
    '/log': log.map(([term, value, index], at) => ({
      index: index ?? at + 1,
      term,
      command: { key: 'x', value },
    })),
  };
}

test("Raft: an entry without a command isn't labeled like a role", async () => {
  const node1 = { ...raftNode(0, [[1, 1]]), '/log': [{ index: 1, term: 1, command: null }] };
  expect((await screenOf('consensus', 9, { node1 })).lines).toContain('node1 3 nobody 0/1 no-op (1)');
});

test('Raft: different entries are a difference until both are committed', async () => {
  const withCommitIndex = (index: number) =>
    screenOf('consensus', 9, {
      node1: raftNode(
        2,
        [
          [1, 1],
          [3, 2],
        ],
        'leader',
      ),
      node2: raftNode(index, [
        [1, 1],
        [2, 9],
      ]),
    });
  expect(await withCommitIndex(1)).toEqual({
    sentences: [],
    lines: [
      'Node Term Vote Committed Entry 1 Entry 2',
      'node1 3 nobody 2/2 x=1 (1) x=2 (3)|',
      'node2 3 nobody 1/2 x=1 (1)| ≠x=9 (2)',
      "command (term) · | committed up to here · ≠ not the latest leader's entry",
    ],
  });
  const { sentences, lines } = await withCommitIndex(2);
  expect(sentences).toEqual([
    'Two entries were committed at index 2: x=2 (term 3) on node1, and x=9 (term 2) on node2.',
  ]);
  expect(lines.slice(1, 3)).toEqual([
    'node1 3 nobody 2/2 x=1 (1) ✖x=2 (3)|',
    'node2 3 nobody 2/2 x=1 (1) ✖x=9 (2)|',
  ]);
});

test("Raft: a follower that answered after the leader, and the order of a value's fields, make no difference", async () => {
  const { sentences, lines } = await screenOf('consensus', 9, {
    node1: raftNode(1, [[3, { a: 1, b: 2 }]], 'leader'),
    node2: raftNode(2, [
      [3, { b: 2, a: 1 }],
      [3, 5],
    ]),
  });
  expect(sentences).toEqual([]);
  expect(lines.slice(1, 3).join()).not.toMatch(/[≠✖]/);
});

test('Raft: repeated indexes and values of the wrong type are shown as they are', async () => {
  const { sentences, lines } = await screenOf('consensus', 9, {
    node1: raftNode(1, [
      [1, 1],
      [1, 1, 1],
    ]),
    node2: raftNode('1', [['1', 1]]),
  });
  expect(sentences).toEqual(["In node1's log, index 1 comes after index 1."]);
  expect(lines.slice(1, 3)).toEqual([
    'node1 3 nobody 1/2 x=1 (1)| ✖x=1 (1, index 1)',
    'node2 3 nobody "1"/1 x=1 ("1")',
  ]);
});

function replica(commitIndex: number, ...log: [key: string, value: unknown][]) {
  const entries = log.map(([key, value]) => ({ term: 1, key, value, deleted: value === null }));
  return { '/health': { commitIndex, lastLogIndex: log.length }, '/_log': entries };
}

test('the store: values may differ only while a copy is behind', async () => {
  const beside = (other: Answers[string]) =>
    screenOf('store', 4, { node1: replica(2, ['a', 1], ['a', 2]), node2: other });
  const behind = await beside(replica(1, ['a', 1], ['a', 7]));
  expect(behind.sentences).toEqual([]);
  expect(behind.lines).toContain('node2 1/2 1 behind ≠a=1');
  expect((await beside(replica(3, ['a', 1], ['a', 2], ['a', null]))).sentences).toEqual([]);

  const diverged = await beside(replica(2, ['a', 1], ['a', 7]));
  expect(diverged.sentences).toEqual([
    'Two entries were committed at index 2: a=2 (term 1) on node1, and a=7 (term 1) on node2.',
  ]);
  expect(diverged.lines.slice(1)).toEqual(['node1 2/2 ✖ diverged ✖a=2', 'node2 2/2 ✖ diverged ✖a=7']);
  expect((await beside(replica(2, ['a', 1], ['a', null]))).sentences).toHaveLength(1);
  expect((await beside(replica(3, ['a', 1], ['a', 7], ['b', 1]))).sentences).toEqual(diverged.sentences);
});

test('the store: a copy is up to date only if it was compared, however many keys it has', async () => {
  const withKeys = async (count: number, roof: string) => {
    const log = Array.from({ length: count }, (_, at): [string, number] => [`key${at}`, at]);
    const copy = (value: string) => replica(count + 1, ['roof', value], ...log);
    return (await screenOf('store', 4, { node1: copy('slate'), node2: copy(roof) })).lines[1];
  };
  expect(await withKeys(300, 'slate')).toBe('node1 301/301 up to date');
  expect(await withKeys(300, 'straw')).toBe('node1 301/301 ✖ diverged');
  // Only the end of such a long log is read.
  expect(await withKeys(600, 'straw')).toBe('node1 601/601 at index 601');
});

test("the store: during a check, values come from the part of a node's disk that's certain", async () => {
  const entry = (index: number, term: number) => ({ entry: { index, term, key: 'a', value: index } });
  const heldWith = async (...records: object[]) => {
    const nodes: NodeState[] = [{ name: 'node1', status: 'running', responds: true }];
    const health = new Map([['node1', { term: 2, commitIndex: 2, lastLogIndex: 2 }]]);
    const cluster = { nodes, health, asker: {} as Asker, journal: async () => records };
    return systemLines(await systemNamed('store').probe(4).poll(cluster), [], 100)[1];
  };
  expect(await heldWith(entry(1, 1), entry(2, 2))).toContain('a=2');
  // The node might have replaced that entry, and not have written the new one yet.
  expect(await heldWith(entry(1, 1), { commitIndex: 1 }, entry(2, 1))).not.toContain('a=');
});

test('the ring: a conflict is only a difference', async () => {
  const holds = (value: number) => ({ '/_local': [{ key: 'a', value, version: 1 }] });
  const { sentences, lines } = await screenOf('store', 3, { node1: holds(1), node2: holds(2) });
  expect(sentences).toEqual([]);
  expect(lines.slice(1)).toEqual([
    'node1 ? ? ? 1 ≠a=1',
    'node2 ? ? ? 1 ≠a=2',
    '≠ another node has another value or none right now',
  ]);
});

test('messages: an id is in an inbox only once', async () => {
  const inbox = (...ids: string[]) => ({ '/inbox': ids.map((id) => ({ id, type: 'echo', from: 'node3' })) });
  expect((await screenOf('messaging', 1, { node1: inbox('a', 'b'), node2: inbox('a') })).sentences).toEqual(
    [],
  );
  expect((await screenOf('messaging', 1, { node1: inbox('a', 'b', 'a') })).sentences).toEqual([
    'node1 has handled the message a more than once.',
  ]);
});

test('the queue: a task that the broker lists twice is shown twice, but one that has moved on is not', async () => {
  const task = (id: string, status: string) => ({ id, status, retries: 0 });
  const broker = {
    '/stats': { pending: 2, processing: 1, completed: 0, failed: 0 },
    '/tasks?status=pending&limit=8': [task('a', 'pending'), task('a', 'pending'), task('b', 'pending')],
    '/tasks?status=processing&limit=8': [task('b', 'processing')],
  };
  expect((await screenOf('workqueue', 2, { broker })).lines.slice(1, 3)).toEqual([
    'pending 2 a a',
    'processing 1 b',
  ]);
});

test.each([
  ['store', 4, (commitIndex: number) => replica(commitIndex, ['a', 1])],
  ['consensus', 9, (commitIndex: number) => raftNode(commitIndex, [[1, 1]])],
])('%s: a commit index beyond the end of a log is a proof by itself', async (system, session, node) => {
  expect((await screenOf(system, session, { node1: node(1) })).sentences).toEqual([]);
  expect((await screenOf(system, session, { node1: node(26) })).sentences).toEqual([
    'node1 had committed up to index 26, but its log ended at index 1.',
  ]);
});

test('a node that replaces a committed entry is named once, and its entries as the screens name them', () => {
  const claim = (term: number, change?: string) =>
    commitClaim(committedEntry(2, term, change), { node: 'node1' });
  expect(conflictWords(claim(3, 'x=1'), claim(6))).toBe(
    'node1 committed two entries at index 2: first x=1 (term 3), and later "no-op" (term 6).',
  );
});

test('a mark says how to clear it, except in a replay or a figure', () => {
  const violation = { text: 'Oops.', chapter: '', places: [] };
  expect(violationWords(violation)).toContain('dsc chaos restart all --wipe');
  expect(violationWords(violation, String)).toBe('✖ Broken rule: Oops.');
});
