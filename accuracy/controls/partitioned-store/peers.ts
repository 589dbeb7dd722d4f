// The messages between nodes. Every message and every answer carries the sender's ring, so a new
// ring spreads with whatever traffic there is.
import { randomUUID } from 'node:crypto';
import { demand, type Fields, isFields, peerHeaders, refuse } from '../store-shared/http.ts';
import { EVERYONE, isNewer, isRing, owners, type Ring } from './ring.ts';
import { ID, PEERS, REPLICA_TIMEOUT_MS, RING_TIMEOUT_MS } from './settings.ts';
import {
  absorb,
  adopt,
  changed,
  type Entry,
  entries,
  isEntry,
  saved,
  setPause,
  stamp,
  state,
} from './state.ts';

export type Answer = { ring: Ring; ok: boolean; entries?: Entry[]; moved?: string[] };
type Handler = (
  message: Fields & { ring: Ring; from: string },
) => Omit<Answer, 'ring'> | Promise<Omit<Answer, 'ring'>>;

/** The id of the ring change that this node is leading, if any. */
let leading: string | null = null;

const handlers = new Map<string, Handler>(
  Object.entries<Handler>({
    read: ({ key }) => ({ ok: !state.pause, entries: [entries.get(String(key)) ?? []].flat() }),
    write: (message) => ({
      ok: !state.pause && !isNewer(state.ring, message.ring) && absorbAll(message.entries),
    }),
    push: (message) => ({ ok: absorbAll(message.entries) }),
    pull: ({ from, stamps }) => ({ ok: true, entries: newsFor(from, stamps) }),
    pause: ({ id, from, ring }) => ({ ok: pause(String(id), from, ring) }),
    copy: ({ id, next }) => (isRing(next) && state.pause?.id === id ? copyTo(next) : { ok: false }),
    resume: ({ id }) => resume(id).then(() => ({ ok: true })),
    leading: ({ id }) => ({ ok: leading === id }),
  }),
);

export async function receive(type: string, message: Fields): Promise<Answer> {
  const handler = handlers.get(type) ?? refuse(404, 'not_found', "There's no such message.");
  const { ring, from } = message;
  demand(isRing(ring) && typeof from === 'string', '"ring" or "from" is malformed.');
  adopt(ring);
  const answer = { ...(await handler({ ...message, ring, from })), ring: state.ring };
  // Even a read waits, so that nobody sees an entry that a crash could take back.
  await saved();
  return answer;
}

/** Resolves to null if the node doesn't answer. */
export async function ask(
  node: string,
  type: string,
  fields: Fields,
  ms = REPLICA_TIMEOUT_MS,
): Promise<Answer | null> {
  const message = { ring: state.ring, from: ID, ...fields };
  if (node === ID) return receive(type, message);
  try {
    const options = {
      method: 'POST',
      headers: peerHeaders(),
      body: JSON.stringify(message),
      signal: AbortSignal.timeout(ms),
    };
    const response = await fetch(`${PEERS.get(node)}/_peer/${type}`, options);
    const answer = (await response.json()) as Answer;
    if (!response.ok) return null;
    adopt(answer.ring);
    return answer;
  } catch {
    return null;
  }
}

const allOk = (answers: (Answer | null)[]) => answers.every((answer) => answer?.ok);

function absorbAll(list: unknown): true {
  demand(Array.isArray(list) && list.every(isEntry), '"entries" must be a list of entries.');
  list.forEach(absorb);
  return true;
}

function newsFor(node: string, stamps: unknown): Entry[] {
  demand(isFields(stamps), '"stamps" must be an object.');
  return [...entries.values()].filter(
    (entry) => stamps[entry.key] !== stamp(entry) && owners(state.ring, entry.key).includes(node),
  );
}

async function pushToOwners(ring: Ring, list: Entry[], ms?: number): Promise<boolean> {
  const pushes = ring.nodes.flatMap((node) => {
    const share = list.filter((entry) => owners(ring, entry.key).includes(node));
    return share.length > 0 ? ask(node, 'push', { entries: share }, ms) : [];
  });
  return allOk(await Promise.all(pushes));
}

/** Drops the keys that belong elsewhere, but only after all their owners have confirmed a copy. */
async function handOff(): Promise<void> {
  const { ring } = state;
  const strays = [...entries.values()].filter((entry) => !owners(ring, entry.key).includes(ID));
  if (state.pause || strays.length === 0 || !(await pushToOwners(ring, strays))) return;
  if (state.pause || state.ring !== ring) return;
  for (const entry of strays) if (entries.get(entry.key) === entry) entries.delete(entry.key);
  changed();
}

function pause(id: string, by: string, ring: Ring): boolean {
  if (state.pause || isNewer(state.ring, ring)) return false;
  setPause({ id, by, until: Date.now() + 2 * RING_TIMEOUT_MS });
  return true;
}

async function resume(id: unknown): Promise<void> {
  if (state.pause?.id === id) setPause(null);
  await handOff();
}

async function copyTo(next: Ring): Promise<Omit<Answer, 'ring'>> {
  const { ring } = state;
  const gains = (from: Ring, to: Ring, key: string) =>
    owners(to, key).some((node) => !owners(from, key).includes(node));
  // Losing an owner also calls for a copy, because the owners that remain may have missed a write.
  const affected = [...entries.values()].filter(
    ({ key }) => gains(ring, next, key) || gains(next, ring, key),
  );
  const moved = affected
    .filter(({ key, deleted }) => !deleted && gains(ring, next, key))
    .map(({ key }) => key);
  return { ok: await pushToOwners(next, affected, RING_TIMEOUT_MS), moved };
}

/** A two-phase commit: everyone pauses and copies, and then this node decides. */
export async function changeRing(nodes: string[]): Promise<{ moved: number; nodes: string[] }> {
  if (leading) refuse(503, 'no_quorum', 'The ring is already changing.');
  const id = randomUUID();
  const next = { epoch: state.ring.epoch + 1, nodes };
  const involved = [...new Set([...state.ring.nodes, ...nodes])];
  const step = (type: string) =>
    Promise.all(involved.map((node) => ask(node, type, { id, next }, RING_TIMEOUT_MS)));
  leading = id;
  const copies = allOk(await step('pause')) ? await step('copy') : [null];
  const decided = allOk(copies) && isNewer(next, state.ring);
  if (decided) adopt(next);
  await saved();
  leading = null;
  const resumed = Promise.all(
    involved.map((node) => ask(node, 'resume', { id }, decided ? RING_TIMEOUT_MS : undefined)),
  );
  const confirmed = allOk(await resumed);
  if (!decided) refuse(503, 'no_quorum', 'Not every node could take part.');
  if (!confirmed) refuse(504, 'timeout', 'The ring has changed, but not every node confirmed it.');
  return { moved: new Set(copies.flatMap((answer) => answer?.moved ?? [])).size, nodes };
}

/** The `resume` can get lost, so a paused node asks whether the change is still going on. */
async function checkPause(): Promise<void> {
  if (!state.pause) return;
  const { id, by, until } = state.pause;
  const answer = await ask(by, 'leading', { id });
  if (answer ? !answer.ok : Date.now() > until) await resume(id);
}

async function pullFrom(node: string): Promise<void> {
  const stamps = Object.fromEntries([...entries].map(([key, entry]) => [key, stamp(entry)]));
  (await ask(node, 'pull', { stamps }))?.entries?.forEach(absorb);
}

export async function reconcile(): Promise<void> {
  await Promise.all([checkPause(), handOff(), ...EVERYONE.filter((node) => node !== ID).map(pullFrom)]);
}
