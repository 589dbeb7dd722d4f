import { expect, test } from 'vitest';
import { briefFields } from '../../../../src/systems/bodies.ts';
import { describeFrame } from '../../../../src/systems/chat/frames.ts';
import { ChatProbe, chatTable } from '../../../../src/systems/chat/rooms.ts';
import { type Item, shorten, shortenAmong } from '../../../../src/systems/display.ts';
import type { PolledCluster } from '../../../../src/systems/probe.ts';
import { ReplicasProbe } from '../../../../src/systems/store/replicas.ts';
import { RingProbe, ringTable } from '../../../../src/systems/store/ring.ts';
import { queueTable, shortId } from '../../../../src/systems/workqueue/tasks.ts';

/** Copies that differ never look alike. */

function clusterOf(names: string[], respond: (node: string, path: string) => unknown) {
  const nodes = names.map((name) => ({ name, responds: true }));
  const asker = { ask: async (node: string, path: string) => respond(node, path) };
  return { nodes, asker, health: new Map() } as unknown as PolledCluster & { health: Map<string, object> };
}

/** The marks in a ring whose nodes have these values for one key. @param values undefined if a node lacks it */
async function marksOf(replicas: number, values: (string | undefined)[]) {
  const cluster = clusterOf(['0', '1', '2'], (node, path) => {
    const value = values[Number(node)];
    return path === '/_ring' ? { replicas } : value ? [{ key: 'k', value, version: 1 }] : [];
  });
  const { rows } = ringTable(await new RingProbe().poll(cluster));
  return rows.flatMap((row) => (row.at(-1) as Item[]).map(({ mark }) => mark));
}

test('values are compared in full', async () => {
  const long = 'x'.repeat(300);
  expect(await marksOf(3, [`${long}a`, `${long}a`, `${long}b`])).toEqual(Array(3).fill('differs'));
  expect(await marksOf(3, [long, long, long])).toEqual(Array(3).fill(undefined));
});

test('a key that an owner lacks is a difference, but not one that another node lacks', async () => {
  expect(await marksOf(3, ['a', 'a', undefined])).toEqual(['differs', 'differs']);
  expect(await marksOf(2, ['a', 'a', undefined])).toEqual([undefined, undefined]);
  expect(await marksOf(2, ['a', undefined, undefined])).toEqual(['differs']);
});

test("a replica's values come back once it has few keys again", async () => {
  const keys = [...'abcdefghi'];
  const log = [
    ...keys.map((key) => ({ key, value: 1 })),
    ...keys.slice(4).map((key) => ({ key, deleted: true })),
  ];
  const cluster = clusterOf(['node1'], (_, path) => log.slice(Number(path.split('=')[1]) - 1));
  const probe = new ReplicasProbe(false);
  const keysAt = async (commitIndex: number) => {
    cluster.health.set('node1', { commitIndex });
    return (await probe.poll(cluster)).nodes[0]!.held?.map(({ key }) => key);
  };
  expect(await keysAt(9)).toBeUndefined();
  expect(await keysAt(14)).toEqual([...'abcd']);
});

test("rooms keep what tells them apart, and a name that can't be in a URL isn't asked for", async () => {
  const ids = ['..', 'project-meeting-friday', 'project-meeting-monday'];
  const cluster = clusterOf(['chat1'], (_, path) => {
    expect(new URL(path, 'http://chat1').pathname).toBe(path);
    if (path === '/rooms') return ids.map((roomId) => ({ roomId, users: 1 }));
    return [{ userId: 'ann', status: 'online' }];
  });
  expect(chatTable(await new ChatProbe().poll(cluster)).rows).toEqual([
    ['.. at chat1', '?'],
    ['project…-friday at chat1', 'ann'],
    ['project…-monday at chat1', 'ann'],
  ]);
});

test('different texts stay different, wherever they differ', () => {
  const middle = '-'.repeat(40);
  const texts = ['aa', 'ab', 'ba', 'b'].map(([one, other = '']) => `${middle}${one}${middle}${other}`);
  expect(new Set(texts.map((text) => shortenAmong(text, texts, 16))).size).toBe(4);
  const tasks = ['monday-report', 'friday-report'].map((id) => ({ id, status: 'pending', retries: 0 }));
  const { rows } = queueTable({ kind: 'queue', stats: { pending: 2 }, tasks } as never);
  expect(rows[0]![2]).toMatchObject([{ text: 'monday-report' }, { text: 'friday-report' }]);
});

test.for(['😀', '👩‍👩‍👧', '🇯🇵'])('no short text has only a part of %s', (emoji) => {
  for (const start of ['', 'a', 'ab', 'abc']) {
    const text = start + emoji.repeat(30) + start;
    const shortened = [
      shorten(text, 24),
      shortId(text),
      briefFields({ text }),
      describeFrame({ type: 'message', content: text }),
    ];
    for (const short of shortened) expect(short.replaceAll(emoji, '')).toMatch(/^[ -~…]*$/);
  }
});
