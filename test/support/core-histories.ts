import { createState, step } from '../../solutions/consensus/core.ts';
import type { Input } from '../../solutions/consensus/inputs.ts';
import type { LogEntry } from '../../solutions/consensus/messages.ts';
import type { RaftNode } from '../../solutions/consensus/state.ts';
import { seededRandom } from '../../src/stack/proxy/random.ts';
import { type Start, visible } from './dialogue.ts';

/** An input for a core, and what the core did in response. */
export interface Told {
  line: { start: Start } | { input: Input };
  response: unknown;
}

const NAMES = ['node1', 'node2', 'node3'];
const STEPS = 600;
const MAX_ENTRIES = 3;

/** Copies the effects and the state, so that later steps don't change them. */
export const asJson = (value: unknown) => JSON.parse(JSON.stringify(value));

/**
 * Runs three cores of the reference solution while messages get lost, arrive twice, and overtake each other,
 * and nodes restart.
 * @returns a list for each start of a node, with its inputs and what it did
 */
export function coreHistories(seed: number): Told[][] {
  const random = seededRandom(seed, 'cores');
  const oneOf = <T>(from: readonly T[]): T => from[Math.floor(random() * from.length)]!;
  const lives: Told[][] = [];
  const nodes = new Map<string, { core: RaftNode; life: Told[] }>();
  const underWay: { to: string; input: Input }[] = [];
  let reads = 0;

  const start = (
    id: string,
    persistent: { currentTerm: number; votedFor: string | null; log: LogEntry[] },
  ) => {
    const peers = NAMES.filter((name) => name !== id);
    const given: Start = asJson({ id, peers, persistent, maxEntriesPerAppend: MAX_ENTRIES });
    const core = createState(id, peers, asJson(persistent), MAX_ENTRIES);
    const life: Told[] = [{ line: { start: given }, response: asJson(visible(core)) }];
    nodes.set(id, { core, life });
    lives.push(life);
  };
  const tell = (name: string, input: Input) => {
    const { core, life } = nodes.get(name)!;
    const line = asJson({ input });
    const effects = step(core, input);
    life.push({ line, response: asJson({ effects, state: visible(core) }) });
    for (const message of asJson(effects.send)) {
      underWay.push({ to: message.to, input: { type: 'request', message } });
    }
    if (effects.reply && input.type === 'request') {
      const { message: sent } = input;
      underWay.push({ to: sent.from, input: asJson({ type: 'response', sent, message: effects.reply }) });
    }
  };
  const deliver = () => {
    const [next] = underWay.splice(Math.floor(random() * underWay.length), 1);
    if (!next || random() < 0.05) return;
    if (random() < 0.05) underWay.push(asJson(next));
    tell(next.to, next.input);
  };

  for (const name of NAMES) start(name, { currentTerm: 0, votedFor: null, log: [] });
  for (let n = 0; n < STEPS; n++) {
    const name = oneOf(NAMES);
    const chance = random();
    if (chance < 0.8) deliver();
    else if (chance < 0.88) tell(name, { type: 'heartbeatTimeout' });
    else if (chance < 0.94) tell(name, { type: 'propose', command: { op: 'put', key: 'x', value: n } });
    else if (chance < 0.97) tell(name, { type: 'read', id: ++reads });
    else if (chance < 0.99) tell(name, { type: 'electionTimeout' });
    else start(name, nodes.get(name)!.core);
  }
  return lives;
}
