/** The ring changes while clients read and write. No acknowledged write is lost, and in `cp`, no read is stale. */
import { NODES } from '../../lessons/store/nodes.ts';
import type { CheckContext } from '../../src/verify/check.ts';
import type { Attack } from './attack.ts';
import { partitionedStore } from './systems.ts';

const KEYS = ['apple', 'banana', 'lemon', 'price', 'key-1', 'key-2'];
/** It gets each `PUT /_ring`. */
const COORDINATOR = 'node1';
const STEPS = ['prepare', 'copy', 'switch'];
const SETTINGS = { RING_TIMEOUT_MS: '1500', RECONCILE_MS: '500' };
/** Long enough for a round of anti-entropy, but not for a step to time out, ms. */
const LATE_MS = 1_000;
/** Longer than all steps of a change can take together, ms. */
const OUTAGE_MS = 7_000;

/** Each key counts up, and has only one request at a time. A read must find at least the last acknowledged number. */
class Counters {
  readonly #context: CheckContext;
  readonly #acknowledged = new Map<string, number>();
  /** By key: writes that weren't acknowledged. They can take effect at any later time. */
  readonly #inDoubt = new Map<string, number[]>(KEYS.map((key) => [key, []]));
  #last = 0;

  constructor(context: CheckContext) {
    this.#context = context;
  }

  async writeAll(node: string): Promise<void> {
    await Promise.all(KEYS.map((key) => this.#write(node, key)));
  }

  /** Writes and reads at random nodes until the work is done. */
  async during(work: () => Promise<unknown>): Promise<void> {
    const context = this.#context;
    const anyNode = () => NODES[Math.floor(context.random() * NODES.length)]!;
    let isDone = false;
    const clients = KEYS.map(async (key) => {
      while (!isDone) {
        await this.#write(anyNode(), key);
        if (context.settings.MODE === 'cp') await this.#read(anyNode(), key);
        await context.elapse(context.random() * LATE_MS);
      }
    });
    const working = work().finally(() => {
      isDone = true;
    });
    await Promise.all([working, ...clients]);
  }

  /** Every node has to serve every key again. */
  async expectKept(): Promise<void> {
    for (const node of NODES) {
      for (const key of KEYS)
        await this.#context.eventually(`${node} serves ${key}`, () => this.#read(node, key));
    }
  }

  async #write(node: string, key: string): Promise<void> {
    const value = ++this.#last;
    const { response } = await this.#context.node(node).try('PUT', `/${key}`, { value });
    if (response?.status === 200) this.#acknowledged.set(key, value);
    else if (response?.status !== 503) this.#inDoubt.get(key)!.push(value);
  }

  /** @returns whether the read was served */
  async #read(node: string, key: string): Promise<boolean> {
    const context: CheckContext = this.#context;
    const { response } = await context.node(node).try('GET', `/${key}`);
    if (response?.status !== 200 && response?.status !== 404) return false;
    const { value } = response.body;
    const acknowledged = this.#acknowledged.get(key);
    context.expect(value === acknowledged || this.#inDoubt.get(key)!.includes(value), {
      expected: `${key} is ${acknowledged} at ${node}, as acknowledged`,
      seen: `it's ${value ?? 'missing'}`,
    });
    return true;
  }
}

/** What goes wrong while one step is on its way to a node. */
const FAULTS: Record<string, (context: CheckContext, node: string) => Promise<unknown>> = {
  'a node hears of a step late': (context) => context.elapse(LATE_MS),
  async 'a node restarts at each step'(context, node) {
    await context.faults.restart(node);
    await context.elapse(LATE_MS);
  },
  async 'the coordinator restarts at each step'(context) {
    await context.faults.restart(COORDINATOR);
    await context.elapse(LATE_MS);
  },
  async 'a node is cut off at each step'(context, node) {
    await context.faults.isolate(node);
    await context.elapse(OUTAGE_MS);
  },
};

function duringChanges(settings: Record<string, string>, fault: string): Attack {
  return {
    system: partitionedStore({ ...SETTINGS, ...settings }),
    name: `the ring changes with REPLICAS=${settings.REPLICAS}, and ${fault}`,
    async run(context) {
      const counters = new Counters(context);
      await counters.writeAll(COORDINATOR);
      for (const step of STEPS) {
        // node2 gains keys when the ring shrinks, and loses them when it grows.
        for (const nodes of [['node2'], NODES]) {
          await counters.during(() => changeDespite(context, nodes, step, fault));
          await context.faults.heal();
          await counters.expectKept();
          await context.eventually('the ring changes at last', () => changeRing(context, nodes));
        }
      }
      await counters.expectKept();
    },
  };
}

async function changeDespite(
  context: CheckContext,
  nodes: readonly string[],
  step: string,
  fault: string,
): Promise<void> {
  await context.faults.delay(50, 'node3');
  const message = { from: COORDINATOR, to: 'node2', path: '/_replica/ring', contains: `"${step}"` };
  const held = await context.proxy.intercept({ ...message, action: 'hold-request', times: 1 });
  let isOver = false;
  const changing = changeRing(context, nodes).finally(() => {
    isOver = true;
  });
  await context.eventually(`the step ${step} begins`, async () => isOver || (await held.caught()).length > 0);
  await FAULTS[fault]!(context, 'node2');
  await held.release();
  await changing;
}

const staleOwner: Attack = {
  system: partitionedStore({ MODE: 'cp', REPLICAS: '3', RECONCILE_MS: '600000' }),
  name: 'the ring shrinks to an owner that has missed writes',
  async run(context) {
    const counters = new Counters(context);
    await context.faults.kill('node3');
    await counters.writeAll(COORDINATOR);
    await counters.writeAll(COORDINATOR);
    await context.faults.restart('node3');
    await context.faults.delay(400, 'node3');
    const changing = changeRing(context, ['node3'], 'node3');
    await context.eventually('node3 switches', async () => {
      const { body } = await context.node('node3').call('GET', '/_ring');
      return body.nodes.length === 1;
    });
    await counters.writeAll('node3');
    await changing;
    await counters.expectKept();
  },
};

const twoAtOnce: Attack = {
  system: partitionedStore({ ...SETTINGS, MODE: 'cp', REPLICAS: '1' }),
  name: 'the ring gets several changes at once',
  async run(context) {
    const counters = new Counters(context);
    await counters.writeAll(COORDINATOR);
    await context.faults.delay(50);
    const keepClaiming = async (node: string) => {
      for (let round = 0; round < 5; round++) {
        await changeRing(context, [node], node);
        await context.elapse(context.random() * 2 * LATE_MS);
      }
    };
    await counters.during(() => Promise.all(NODES.map(keepClaiming)));
    await counters.expectKept();
  },
};

/** @returns whether all nodes have the new ring */
async function changeRing(
  context: CheckContext,
  nodes: readonly string[],
  at = COORDINATOR,
): Promise<boolean> {
  const { response } = await context.node(at).try('PUT', '/_ring', { nodes }, { timeoutMs: 2 * OUTAGE_MS });
  return response?.status === 200;
}

export const RING_CHANGE: Attack[] = [
  staleOwner,
  twoAtOnce,
  ...Object.keys(FAULTS).map((fault) => duringChanges({ MODE: 'cp', REPLICAS: '1' }, fault)),
  duringChanges({ MODE: 'cp', REPLICAS: '3' }, 'a node is cut off at each step'),
  duringChanges({ MODE: 'ap', REPLICAS: '1' }, 'a node restarts at each step'),
];
