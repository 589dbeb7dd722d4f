import {
  type Check,
  type CheckContext,
  type Hints,
  type MessageStep,
  responseOf,
  withHints,
} from '../../../src/verify/authoring.ts';
import { KeyValues, pathOf } from '../../consensus/key-values.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { startClients } from '../../shared/clients.ts';
import { Cluster } from '../../shared/cluster.ts';
import { decided } from '../../shared/repeat-until.ts';

const CLIENTS = 8;
const APPENDS = 60;

const ONLY_STRINGS: Hints = [
  "This key doesn't hold a string. How does the client find out that nothing was appended?",
  'An append to any other value changes nothing, and its result is "mismatch".',
];

export const check: Check = {
  id: 'appends-are-in-order',
  property:
    "When many clients append at all nodes, every acknowledged append is there once, and each client's are in order",
  hints: [
    'Two clients append at the same time. Can one of them undo what the other one wrote?',
    'Add exactly the new text to what the key holds when the command is applied. If there is no such key, start with an empty string.',
  ],
  chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
  worthKeeping:
    'It has many clients at once. The bugs behind a failure are caught earlier, by state-follows-the-log.',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    await new Cluster(context, NODES).leader();
    const key = context.unique('list');
    const acknowledged = new Map<string, number>();
    const maybe = new Set<string>();
    const clients = startClients(context, CLIENTS, 'appends are acknowledged', async (client, n) => {
      const node = NODES[(client + n) % NODES.length]!;
      const token = `${client}.${n}`;
      const { response } = await context.node(node).try('POST', pathOf(key), { append: `${token} ` });
      if (response) context.expectStatus(response, [200, 503, 504], `POST ${pathOf(key)} at ${node}`);
      if (response?.status === 200) acknowledged.set(token, n);
      else if (response?.status !== 503) maybe.add(token);
      return response?.status === 200;
    });
    await clients.more(APPENDS);
    await clients.stop();
    const list = await store.readWords('node2', key);
    const read = context.lastRequest('node2', `GET ${pathOf(key)}`);
    expectOnceEach(context, list, read, acknowledged, maybe);
    for (let client = 1; client <= CLIENTS; client++) expectInOrder(context, list, acknowledged, client);
    await store.write('node1', key, 7);
    const what = `an append to ${key}, which holds a number,`;
    const append = () => store.append('node1', key, 'text');
    await withHints(ONLY_STRINGS, () => decided(context, what, 409, append));
    context.fact(`${acknowledged.size} appends from ${CLIENTS} clients, each once and in order`);
  },
};

/**
 * Expects every acknowledged append to be in the list once, and nothing else except appends with an unknown
 * outcome.
 */
function expectOnceEach(
  context: CheckContext,
  list: readonly string[],
  read: MessageStep | undefined,
  acknowledged: ReadonlyMap<string, number>,
  maybe: ReadonlySet<string>,
): void {
  const repeated = list.filter((token, n) => list.indexOf(token) !== n);
  context.expect(repeated.length === 0, {
    expected: 'no append takes effect twice',
    seen: repeated.join(' '),
    impact: 'a client appends once, and it takes effect more than once',
    shownBy: [responseOf(read, `has ${repeated[0]} more than once`)],
    about: { values: repeated },
    hints: [
      'The client sent this append only once. What could have carried it out again?',
      'Each committed entry is applied once. If a command may have been lost, the client gets a 504, and no node repeats it.',
    ],
  });
  for (const token of acknowledged.keys()) {
    context.expect(list.includes(token), {
      expected: `${token}, which was acknowledged, is in the list`,
      seen: list.join(' '),
      shownBy: [responseOf(read, `without ${token}`)],
      about: { values: [token] },
    });
  }
  for (const token of list) {
    context.expect(acknowledged.has(token) || maybe.has(token), {
      expected: 'the list contains nothing that was never appended, or that was refused with a 503',
      seen: token,
      shownBy: [responseOf(read, `with ${token}`)],
      about: { values: [token] },
    });
  }
}

function expectInOrder(
  context: CheckContext,
  list: readonly string[],
  acknowledged: ReadonlyMap<string, number>,
  client: number,
): void {
  const own = list.filter((token) => token.startsWith(`${client}.`) && acknowledged.has(token));
  const order = own.map((token) => acknowledged.get(token)!);
  context.expect(
    order.every((n, at) => at === 0 || n > order[at - 1]!),
    {
      expected: `the appends of client ${client} are in the list in the order in which they were sent`,
      seen: own.join(' '),
      about: { values: own },
    },
  );
}
