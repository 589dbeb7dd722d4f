import { isDeepStrictEqual } from 'node:util';
import type { Evidence, Experiment } from '../../src/verify/authoring.ts';

/** The part of `GET /_ring` that matters here. */
interface Ring {
  nodes: string[];
  replicas: number;
}

interface Entry {
  key: string;
  value: unknown;
  version: number;
  writer: string;
}

interface Conflict {
  key: string;
  reason: string;
}

/** Each node owns some of these keys. */
const FRUITS = [
  'apple',
  'banana',
  'cherry',
  'date',
  'fig',
  'grape',
  'kiwi',
  'lemon',
  'mango',
  'pear',
  'plum',
];

export const experiments: Experiment[] = [
  {
    exercise: '4.4',
    task: 'With one copy of each key, kill a node and ask another one who owns its keys.',
    outcome:
      'The ring still names the dead node. Nobody has taken over its keys, because nobody else has them.',
    async observe(evidence) {
      const dead = evidence.nodes.find(({ state }) => state.status === 'exited')?.name;
      if (!dead) return { missing: 'all nodes are alive.', next: 'dsc chaos kill node2' };
      const { node, ring } = await ringOf(evidence);
      if (!ring) return { missing: 'no other node responds.', next: 'dsc chaos heal' };
      if (ring.replicas > 1) {
        return {
          missing: `each key has ${ring.replicas} copies.`,
          next: 'dsc start session-3 --set REPLICAS=1, and then dsc chaos kill node2',
        };
      }
      for (const fruit of FRUITS) {
        const owner = await evidence.read<{ owners: string[] }>(node!, `/_owner/${fruit}`);
        if (owner?.owners[0] !== dead) continue;
        const response = await evidence.get(node!, `/${fruit}`);
        if (response?.status !== 503) break;
        return {
          seen: [`${node} says that ${dead} owns "${fruit}". If you ask for its value, you get a 503.`],
        };
      }
      return {
        missing: `${dead} is no longer on the ring.`,
        next: `dsc chaos restart ${dead}, put it back on the ring, and kill it again.`,
      };
    },
  },
  {
    exercise: '4.5',
    task: 'Take a live node off the ring, and look for its keys.',
    outcome: "The node handed its keys over before it left. If it had been dead, it couldn't have.",
    async observe(evidence) {
      const { ring } = await ringOf(evidence);
      const sizes = await sizesOf(evidence);
      const gone = [...sizes.keys()].find((name) => ring && !ring.nodes.includes(name));
      const rest = [...sizes].filter(([name, size]) => name !== gone && size > 0);
      if (gone && sizes.get(gone) === 0 && rest.length > 0) {
        return {
          seen: [
            `${gone} is alive and has no keys left.`,
            `The others have them: ${rest.map(([name, size]) => `${size} on ${name}`).join(', ')}.`,
          ],
        };
      }
      if (rest.length === 0) {
        return { missing: 'there are no keys.', next: 'dsc call node1 PUT /apple value=red' };
      }
      return {
        missing: 'all live nodes are on the ring.',
        next: 'dsc call node1 PUT /_ring nodes.0=node1 nodes.1=node3',
      };
    },
  },
  {
    exercise: '5.5',
    task: 'With MODE=ap, cut the network, write a key on both sides, and heal.',
    outcome:
      "All nodes agree on one value. The other side's writes were acknowledged, too, but they're gone.",
    async observe(evidence) {
      const [lists, locals] = await Promise.all([
        Promise.all(evidence.nodes.map(({ name }) => evidence.read<Conflict[]>(name, '/_conflicts'))),
        Promise.all(evidence.nodes.map(({ name }) => evidence.read<Entry[]>(name, '/_local'))),
      ]);
      const copies = Map.groupBy(
        locals.flatMap((local) => local ?? []),
        ({ key }) => key,
      );
      const open = [...copies].find(([, entries]) =>
        entries.some((entry) => !isDeepStrictEqual(entry, entries[0])),
      );
      if (open) {
        return {
          missing: `the nodes don't agree on "${open[0]}" yet.`,
          next: 'dsc chaos heal, and look again a second later.',
        };
      }
      const conflict = lists.flatMap((list) => list ?? []).at(-1);
      const entry = copies.get(conflict?.key ?? '')?.[0];
      if (!conflict || !entry) {
        const isAp = evidence.nodes.some(({ health }) => health?.mode === 'ap');
        return {
          missing: 'no write has lost to another one.',
          next: isAp
            ? 'dsc chaos partition node1 "node2,node3", write the same key to node1 and to node3, and then dsc chaos heal'
            : 'dsc start session-3 --set MODE=ap',
        };
      }
      const { key, reason } = conflict;
      const { value, writer, version } = entry;
      return {
        seen: [
          `On all nodes, "${key}" is ${JSON.stringify(value)}, version ${version}, written by ${writer}.`,
          reason,
        ],
      };
    },
  },
];

/** The ring according to the first node that responds. */
async function ringOf(evidence: Evidence): Promise<{ node?: string; ring?: Ring }> {
  const node = evidence.nodes.find(({ health }) => health)?.name;
  const ring = node && (await evidence.read<Ring>(node, '/_ring'));
  return ring ? { node: node!, ring } : {};
}

/** How many keys each live node has. */
async function sizesOf(evidence: Evidence): Promise<Map<string, number>> {
  const sizes = new Map<string, number>();
  for (const { name, health } of evidence.nodes) {
    const entries = health && (await evidence.read<unknown[]>(name, '/_local'));
    if (entries) sizes.set(name, entries.length);
  }
  return sizes;
}
