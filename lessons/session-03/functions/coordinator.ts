import * as fc from 'fast-check';
import type { Change, Entry } from '../../../solutions/store/partitioned/entry.ts';
import type { Send } from '../../../solutions/store/partitioned/messages.ts';
import type { StoreSettings } from '../../../solutions/store/partitioned/settings.ts';
import {
  type Answer,
  type Call,
  create,
  data,
  type FunctionDescription,
  fake,
  given,
  overlay,
  type TestCase,
} from '../../shared/functions.ts';
import { counter, int } from '../../shared/inputs.ts';
import { storage, trace } from '../../shared/objects.ts';
import type { Given } from '../../shared/solution.ts';
import { DISK_MS, value } from '../../store/scenes.ts';
import { COORDINATOR, ENTRY, RING } from './inputs.ts';

const NODES = ['node1', 'node2', 'node3', 'node4', 'node5'];

/** How long it takes the coordinator to find out that a node won't respond. */
const SILENCE_MS = 8;
const silence: Answer<'send'> = {
  throws: create('shared/rpc-client#NoAnswer', 'no response'),
  after: SILENCE_MS,
};

/**
 * What three to five owners hold: all but one have the latest entry, or none has any. The remaining owner may
 * have an older entry, or none. The older entry can have the later timestamp, because the clocks of two nodes
 * differ.
 */
const held = fc
  .record({
    owners: int(3, 5),
    value,
    version: counter,
    exists: int(0, 2),
    deleted: int(0, 2).map((chance) => chance === 2),
    behind: int(0, 4),
    isOlder: fc.boolean(),
    isAhead: fc.boolean(),
  })
  .map(({ owners, value, version, exists, deleted, behind, isOlder, isAhead }) => {
    const write = (writer: string, version: number, timestamp: number, change: Change): Entry => {
      return { key: 'x', ...change, version, timestamp, writer, seen: { [writer]: version } };
    };
    const change = deleted ? { value: null, deleted } : { value, deleted };
    const latest = exists > 0 ? write('node2', version + 2, 2_000, change) : null;
    const old = write('node3', version + 1, isAhead ? 9_000 : 1_000, { value: 'old', deleted: false });
    return NODES.slice(0, owners).map((_, index) => {
      if (index !== behind % owners) return latest;
      return latest && isOlder ? old : null;
    });
  });

/** A node that isn't on the ring yet. It responds to everything, but it doesn't own any keys. */
export const NEWCOMER = 'node9';
const welcome: Answer<'send'> = { when: [NEWCOMER], returns: {}, after: 1 };

const journal = create('store/partitioned/journal#Journal', storage({ after: DISK_MS }));

const othersRespond = fc.oneof(
  { withCrossShrink: true },
  fc.constant([true, true, true, true]),
  fc.array(fc.boolean(), { minLength: 4, maxLength: 4 }),
);

/** What a coordinator sends. In our solution, that can be any string. */
export type MessageType = 'read' | 'write' | 'copy';

/** An owner of the key, and how it responds. */
interface Owner {
  node: string;
  /** What it responds to a read with, unless it stays silent. */
  entry: Entry | null | undefined;
  read: Answer<'send'>;
  write: Answer<'send'>;
}

/** A test case of `read` or `write`. */
export interface Coordinating extends TestCase {
  mode: StoreSettings['mode'];
  replicas: number;
  /** The first one is the coordinator's own node. */
  owners: Owner[];
}

/**
 * A coordinator on node1. The other owners might not respond to a read, or to a write. Once they've been asked
 * for what they hold, they might all fall silent. REPLICAS can be higher than the number of nodes.
 * @param request for a `read`, they confirm every write and copy, so that read repair doesn't change its result
 */
export const coordinator = (request: 'read' | 'write') =>
  fc
    .record({
      spare: fc.constantFrom(0, 0, 2),
      paceMs: fc.constantFrom(1, 1, 180),
      fallSilent: fc.boolean(),
      mode: fc.constantFrom('cp', 'cp', 'ap'),
      held,
      reads: othersRespond,
      writes: othersRespond,
    })
    .map(({ held, mode, reads, writes, paceMs, fallSilent, spare }): Omit<Coordinating, 'calls'> => {
      const nodes = NODES.slice(0, held.length);
      // The write itself begins after that, because it goes to this node's own disk first.
      const until = Math.max(SILENCE_MS, paceMs * nodes.length) + DISK_MS - 1;
      const owners = nodes.map((node, index) => {
        const answer = (
          type: MessageType,
          responds: boolean | undefined,
          returns: Awaited<ReturnType<Send>>,
        ): Answer<'send'> => ({
          when: [node, { type }],
          // In cp, the first majority to respond decides, so it has to be the same for every solution.
          ...(index === 0 || responds ? { returns, after: paceMs * (1 + index) } : silence),
        });
        const read = answer('read', reads[index - 1], { entry: held[index] });
        const write = answer('write', request === 'read' || writes[index - 1], {});
        const isBrief = index > 0 && fallSilent;
        const first: Answer<'send'> = isBrief ? { ...read, until } : read;
        const later = isBrief ? [{ ...read, ...silence }] : [];
        const answers = [first, ...later, write, answer('copy', true, {})];
        const entry = read.throws ? undefined : held[index];
        return { node, entry, read: first, write, answers };
      });
      const settings = overlay(create('store/partitioned/settings#readSettings', {}), {
        mode,
        vnodes: 2,
        replicas: nodes.length + spare,
        replicaTimeoutMs: 1_000,
        reconcileMs: 1_000,
        ringTimeoutMs: 1_000,
      });
      const entries = new Map(held[0] ? [['x', data(ENTRY, held[0])]] : []);
      const remembered = data('store/partitioned/journal#Remembered', {
        entries,
        conflicts: [],
        // @ts-expect-error It's Python's None. A replica doesn't read it.
        ring: null,
        pending: null,
      });
      const objects: Partial<Given> = {
        membership: create(
          'store/partitioned/membership#Membership',
          journal,
          data(`${RING}#RingState`, { epoch: 1, nodes }),
          2,
          settings.replicas,
        ),
        replica: create('store/partitioned/replica#Replica', journal, remembered, mode, trace),
        coordinator: create(
          `${COORDINATOR}#Coordinator`,
          data('store/partitioned/messages#Network', {
            nodeId: 'node1',
            peers: [...nodes.slice(1), NEWCOMER],
            send: fake('send', ...owners.flatMap(({ answers }) => answers), welcome),
          }),
          settings,
          given('membership'),
          given('replica'),
          fake('timestamp', ...[5_000, 5_001, 5_002, 5_003].map((returns) => ({ returns }))),
        ),
      };
      return { given: objects, mode, replicas: settings.replicas, owners };
    });

/** While the ring is changing, a key that keeps its owners can be read, but not written. No client waits for the end. */
export function changeRing(owners: readonly Owner[]): Call {
  const nodes = owners.map(({ node }) => node);
  const ring = data(`${RING}#RingState`, { epoch: 2, nodes });
  const change = data('store/partitioned/journal#PendingChange', { id: 'a', startedBy: 'node1', ring });
  return { of: 'membership', name: 'prepare', args: [change], description: 'the ring begins to change' };
}

/** What `read` and `write` have in common. A row for each owner says more than all the messages to it. */
export const coordinating = {
  exercise: 'can-serve',
  file: COORDINATOR,
  chapter: 'data-store/05-cap-theorem.md#refuse',
  untold: ['send', 'append', 'sync', 'trace', 'timestamp'],
  facts: ({ mode, replicas, owners, calls }) => {
    const writes = calls.some(({ name }) => name === 'write');
    const rows = owners.map(({ node, entry, read, write }) => {
      const value = entry?.deleted ? 'a deletion' : JSON.stringify(entry?.value);
      const has = entry
        ? `${value}, version ${entry.version}, timestamp ${entry.timestamp}`
        : 'no entry for the key';
      const then = writes ? `; ${write.throws ? "doesn't confirm" : 'confirms'} writes` : '';
      const briefly = read.until ? ` for the first ${read.until} ms, and then not at all` : '';
      return [
        node,
        `${read.throws ? "doesn't respond when asked for the key" : `responds with ${has}${briefly}`}${then}`,
      ];
    });
    const spare = replicas > owners.length ? ` (REPLICAS is ${replicas})` : '';
    return {
      mode,
      owners: `${owners.length}, including this node, which is node1${spare}`,
      ...Object.fromEntries(rows),
    };
  },
} satisfies Partial<FunctionDescription<Coordinating>>;
