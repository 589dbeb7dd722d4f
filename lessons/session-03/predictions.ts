import type { MeasuredAnswer, Predict, ProbedCluster } from '../../src/verify/authoring.ts';
import { listOf } from '../shared/leader-predictions.ts';

/** How long the nodes may take to agree after the fault, ms. With an earlier fault in force, they might never. */
const AGREED_WITHIN_MS = 8_000;

const LIST = new Intl.ListFormat('en');

const WHY = {
  accepted:
    "In mode cp, a node accepts a write only if it reaches more than half of the key's owners. In mode ap, one owner is enough.",
  during:
    'In mode cp, any two majorities share an owner, so a node either finds the latest write or refuses. In mode ap, each group of nodes that can reach each other has its own latest value.',
  after:
    'Once they can talk again, the owners compare their copies, and all keep the same write. In mode cp, that is the highest version, and in mode ap the latest timestamp, so a write from the other side is lost.',
};

interface Read {
  node: string;
  value: unknown;
}

/** The same key is written through every node, and then read from every node. */
export const predictions: Predict = async (cluster) => {
  const nodes = cluster.running.map((name) => cluster.node(name));
  // It's the same key each time, because the answers can depend on who owns it.
  const path = '/dsc-prediction';
  const writeToEach = async (valueFor: (node: string) => string) => {
    const accepted: string[] = [];
    for (const node of nodes) {
      const { response } = await node.try('PUT', path, { value: valueFor(node.name) });
      if (response?.status === 200) accepted.push(node.name);
    }
    return accepted;
  };
  const readFromAll = async (): Promise<Read[]> => {
    const results = await Promise.all(nodes.map((node) => node.try('GET', path)));
    return results.flatMap(({ response }, index) => {
      return response?.status === 200 ? { node: nodes[index]!.name, value: response.body.value } : [];
    });
  };
  const [working] = await writeToEach(() => 'before');
  if (!working) return undefined;
  const settings = [await modesOf(cluster), await ownersOf(cluster, working, path)].flat();
  const options = ['none', ...cluster.nodes.map((_, index) => String(index + 1))];
  return {
    questions: [
      {
        ask: [
          ...settings,
          'You write the same key to each node in turn. How many of them accept the write?',
        ].join(' '),
        options,
      },
      { ask: 'Then you read it from every node. How many different values do you get?', options },
      { ask: 'How many different values are left a few seconds after the fault is undone?', options },
    ],
    async measure(fault) {
      await fault.begin();
      const accepted = await writeToEach((node) => `from ${node}`);
      const during = await readFromAll();
      await fault.lasts();
      await fault.end();
      const allAgree = (reads: Read[]) => reads.length === nodes.length && countValues(reads) === 1;
      const after = await cluster.poll(AGREED_WITHIN_MS, readFromAll, allAgree);
      return [
        { option: accepted.length, measured: listOf(accepted), why: WHY.accepted },
        answerFor(during, WHY.during),
        answerFor(after, WHY.after),
      ];
    },
  };
};

/** A sentence about the mode of each running node; none if a mode is unknown. */
async function modesOf(cluster: ProbedCluster): Promise<string[]> {
  const asking = cluster.running.map(async (name) => {
    const { response } = await cluster.node(name).try('GET', '/health');
    return response?.body?.mode ?? cluster.setting(name, 'MODE');
  });
  const modes = await Promise.all(asking);
  if (modes.includes(undefined)) return [];
  if (new Set(modes).size === 1) return [`The mode is ${modes[0]}.`];
  return [`The mode is ${LIST.format(cluster.running.map((name, index) => `${modes[index]} on ${name}`))}.`];
}

/** A sentence about the key's owners, according to this node; none if every node is an owner. */
async function ownersOf(cluster: ProbedCluster, node: string, path: string): Promise<string[]> {
  const owners = (await cluster.node(node).try('GET', `/_owner${path}`)).response?.body?.owners;
  if (!Array.isArray(owners) || owners.length === cluster.nodes.length) return [];
  return [`Your key is stored on ${LIST.format(owners.map(String))}.`];
}

function countValues(reads: readonly Read[]): number {
  return new Set(reads.map(({ value }) => value)).size;
}

function answerFor(reads: readonly Read[], why: string): MeasuredAnswer {
  const responses = reads.map(({ node, value }) => `${node} says ${JSON.stringify(value)}`);
  const option = countValues(reads);
  return { option, measured: option === 0 ? 'none' : `${option}: ${responses.join(', ')}`, why };
}
