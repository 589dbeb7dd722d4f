import { type ClusterModel, stateWords } from '../../observe/model/cluster-model.ts';
import type { NodeView } from '../../observe/model/node-view.ts';
import { changeWords, type Held } from '../../systems/key-value.ts';
import type { ReplicasView } from '../../systems/store/replicas.ts';
import type { RingView } from '../../systems/store/ring.ts';

/** What matters about a node, in a few short lines that fit its circle. */
export function nodeWords(model: ClusterModel, node: NodeView): string[] {
  const state = node.status === 'running' ? [] : [stateWords(node)];
  const { view } = model;
  switch (view?.kind) {
    case 'messages': {
      const counter = view.nodes.find(({ name }) => name === node.name)?.counter;
      return counter === undefined ? state : [...state, `counter ${counter}`];
    }
    case 'queue':
      return node.name === 'broker' ? state : [...state, ...workOf(model, node)];
    case 'ring':
      return [...state, ...heldLines(heldBy(view, node))];
    case 'replicas': {
      const held = heldBy(view, node);
      const value = held.length === 1 ? [changeWords(held[0]!)] : [];
      return [...value, ...(state.length > 0 ? state : roleWords(node))];
    }
    case 'chat': {
      const counts = view.rooms.some(({ sequencer }) => sequencer === node.name);
      return state.length === 0 && counts ? ['numbers', 'messages'] : state;
    }
    case undefined:
      // In a recording, only a role says what kind of system it is.
      return state.length > 0 || node.role === undefined ? state : roleWords(node);
    default:
      return state.length > 0 ? state : roleWords(node);
  }
}

function heldBy({ nodes }: RingView | ReplicasView, { name }: NodeView): readonly Held[] {
  return nodes.find((node) => node.name === name)?.held ?? [];
}

/** A single value with its version, two keys, or how many there are. */
function heldLines(held: readonly Held[]): string[] {
  const [first] = held;
  if (held.length > 2 || !first) return [`${held.length} keys`];
  return held.length === 1 ? [changeWords(first), `version ${first.version}`] : held.map(({ key }) => key);
}

/** A node begins as a follower, and doesn't mention that. */
function roleWords({ role = 'follower', term }: NodeView): string[] {
  return term === undefined ? ['starting'] : [role, `term ${term}`];
}

/** The lease that a worker has, as far as it knows: `soup:1`. Its death ends all work. */
function workOf({ messages, marks }: ClusterModel, { name, status }: NodeView): string[] {
  if (status === 'exited') return [];
  const death = marks.findLast(({ node, kind }) => node === name && kind === 'exited')?.at ?? 0;
  const last = messages.findLast(({ from, path }) => from === name && !path.endsWith('/extend'));
  const hasLease = last?.path === '/lease' && last.returnedAt !== null && last.sentAt > death;
  return [(hasLease && last.summary.response) || 'idle'];
}
