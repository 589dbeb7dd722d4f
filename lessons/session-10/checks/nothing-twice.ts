import {
  type Check,
  type CheckContext,
  type Hints,
  type NodeResponse,
  withHints,
} from '../../../src/verify/authoring.ts';
import { KeyValues, type RequestOptions } from '../../consensus/key-values.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { Cluster } from '../../shared/cluster.ts';
import { repeatUntil } from '../../shared/repeat-until.ts';
import { tooBusy } from '../../shared/too-busy.ts';

const COPIES = 10;

const DIFFERENT_RESPONSE = 'a client sends the same request again, and gets a different response';

const KEEPS_RESULT: Hints = [
  'Another client has changed the key since. What did that do to the result that the node remembers?',
  'The remembered outcome must not share an object that a later command changes.',
];

export const check: Check = {
  id: 'nothing-twice',
  property:
    'A request that is repeated with the same number takes effect once and gets the same response, and an older one is refused',
  hints: [
    'The client got no response, so it sends the request to another node. How can that node know what became of it, or that the client has moved on?',
    'The command in the log says which client sent it, and with which number. Every node that applies it remembers both, together with the outcome.',
  ],
  chapter: 'consensus/15-consensus-system.md#did-it-count',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    await new Cluster(context, NODES).leader();
    const client = new RepeatingClient(context, context.unique('client'));
    const key = context.unique('account');
    await appendRepeatedly(context, store, client, key);
    await lockRepeatedly(context, store, client, key);
    await writeRepeatedly(context, store, client);
    await appendAsOthers(context, store, client, key);
    await withHints(KEEPS_RESULT, () => repeatLate(context, store, client));
    context.fact(`nine requests were sent ${NODES.length + COPIES + 17} times, and took effect once each`);
  },
};

/** A client that numbers its requests. */
class RepeatingClient {
  readonly #context: CheckContext;
  readonly name: string;

  constructor(context: CheckContext, name: string) {
    this.#context = context;
    this.name = name;
  }

  /**
   * Sends a request until there's a definite response, which must have this status. The request's number
   * makes repeating it safe.
   */
  async send(
    request: number,
    status: number,
    what: string,
    send: (options: RequestOptions) => Promise<NodeResponse>,
  ): Promise<NodeResponse> {
    const name = `request ${request} of ${this.name}, ${what},`;
    const response = await this.#context.eventually(`${name} gets a definite response`, async () => {
      const one = await send({ numbered: { client: this.name, request } });
      return one.status < 500 && one;
    });
    this.#context.expectStatus(response, status, name);
    return response;
  }
}

/** Request 1 is sent to one node after another, and request 2 to all of them at once. */
async function appendRepeatedly(
  context: CheckContext,
  store: KeyValues,
  client: RepeatingClient,
  key: string,
): Promise<void> {
  const first = await client.send(1, 200, 'an append', (options) => store.append('node1', key, 'a', options));
  for (const node of NODES) {
    const again = await client.send(1, 200, `sent again to ${node}`, (options) =>
      store.append(node, key, 'a', options),
    );
    context.expectEqual(
      { value: again.body?.value, version: again.body?.version },
      { value: first.body?.value, version: first.body?.version },
      `the value and version in the response to request 1, sent again to ${node},`,
      { impact: DIFFERENT_RESPONSE, shownBy: [first, again] },
    );
  }
  await store.expectValue('node2', key, 'a', 'request 1 appended it, and was sent to all nodes');
  const numbered = { client: client.name, request: 2 };
  const copies = await Promise.all(
    Array.from({ length: COPIES }, (_, n) => store.append(NODES[n % NODES.length]!, key, 'b', { numbered })),
  );
  for (const copy of copies)
    context.expectStatus(copy, [200, 503, 504], `one of ${COPIES} simultaneous copies of request 2`);
  let tries = 0;
  await client.send(2, 200, 'sent again', (options) =>
    store.append(NODES[tries++ % NODES.length]!, key, 'b', options),
  );
  const why = `request 2 was sent ${COPIES + 1} times, most of them at once`;
  await store.expectValue('node3', key, 'ab', why);
}

/**
 * A repeated request gets its original response, even if it would have a different outcome by now. An older
 * one is refused.
 */
async function lockRepeatedly(
  context: CheckContext,
  store: KeyValues,
  client: RepeatingClient,
  key: string,
): Promise<void> {
  const lock = context.unique('lock');
  const take = (node: string, expected: string | null) => (options: RequestOptions) =>
    store.compareAndSet(node, lock, expected, client.name, options);
  await client.send(3, 200, `which takes ${lock}`, take('node1', null));
  await client.send(3, 200, `which took ${lock} and is sent again`, take('node2', null));
  await client.send(4, 409, `which expects that ${lock} holds "nobody"`, take('node3', 'nobody'));
  await store.write('node1', lock, 'nobody');
  const late = 'which got a 409, would succeed by now, and is sent again';
  const refusal = await client.send(4, 409, late, take('node1', 'nobody'));
  context.expectEqual(refusal.body?.error, 'mismatch', `the error of request 4, ${late},`, {
    shownBy: [refusal],
  });

  const old = await client.send(2, 409, 'which is older than the last one', (options) =>
    store.append('node3', key, 'b', options),
  );
  context.expectEqual(
    old.body?.error,
    'stale_request',
    'the error of a request that is older than the last one',
    { shownBy: [old] },
  );
  await store.expectValue('node1', key, 'ab', 'an older request was refused');
  const after = 'sent again after an older one was refused';
  const again = await client.send(4, 409, after, take('node2', 'nobody'));
  context.expect(again.body?.error === 'mismatch', {
    expected: `request 4, ${after}, gets the same "mismatch" as before`,
    seen: `its error is ${JSON.stringify(again.body?.error)}`,
    impact: DIFFERENT_RESPONSE,
    shownBy: [refusal, again],
    hints: [
      'An older request of this client was refused in between. What did that do to the result that the node remembers?',
      "A stale request changes nothing, not even the client's latest number and result.",
    ],
  });
}

/** Puts and deletes are no exception: executing them again would undo what others have written since. */
async function writeRepeatedly(
  context: CheckContext,
  store: KeyValues,
  client: RepeatingClient,
): Promise<void> {
  const page = context.unique('page');
  const put = (node: string, options: RequestOptions) => store.put(node, page, client.name, options);
  const remove = (node: string, options: RequestOptions) => store.remove(node, page, options);
  for (const [request, what, write] of [
    [5, 'a put', put],
    [6, 'a delete', remove],
  ] as const) {
    await client.send(request, 200, what, (options) => write('node1', options));
    await store.write('node2', page, 'written since');
    await client.send(request, 200, `${what} that is sent again`, (options) => write('node3', options));
    const why = `another client wrote it after request ${request}, ${what} that arrived twice`;
    await store.expectValue('node1', page, 'written since', why);
  }
}

/** Each client has its own request numbers, and requests without a number take effect every time. */
async function appendAsOthers(
  context: CheckContext,
  store: KeyValues,
  { name }: RepeatingClient,
  key: string,
): Promise<void> {
  const other = new RepeatingClient(context, `${name}-2`);
  for (const node of ['node2', 'node1']) {
    await other.send(0, 200, 'the first of another client', (options) =>
      store.append(node, key, 'c', options),
    );
  }
  const append = () => store.append('node2', key, 'd');
  await repeatUntil(context, 'an append without a number gets a 200', append, ({ status }) => {
    if (status === 504)
      tooBusy(context, 'An append without a number got a 504, so it may have happened or not.');
    return status === 200;
  });
  const why = 'two other clients appended to it, one of them with a request 0 that was sent twice';
  await store.expectValue('node1', key, 'abcd', why);
}

/** A late copy gets the first response, whatever other clients have done to the key since. */
async function repeatLate(context: CheckContext, store: KeyValues, client: RepeatingClient): Promise<void> {
  const list = context.unique('list');
  const append = (sender: RepeatingClient, what: string) =>
    sender.send(7, 200, what, (options) => store.append('node1', list, 'e', options));
  const first = await append(client, 'an append');
  await append(new RepeatingClient(context, `${client.name}-3`), 'an append to the same key');
  const late = await append(client, 'sent again');
  context.expectEqual(
    { value: late.body?.value, version: late.body?.version },
    { value: first.body?.value, version: first.body?.version },
    'the value and version in the response to request 7, sent again after another client appended to the key,',
    { about: { values: [list] }, impact: DIFFERENT_RESPONSE, shownBy: [first, late] },
  );
}
