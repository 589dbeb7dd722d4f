import type * as v from 'valibot';
import type { DirectedRule } from '../proxy/protocol.ts';
import type { Runtime } from '../runtime.ts';
import { parseDuration, parseShare } from './duration.ts';
import { FaultArguments } from './fault-arguments.ts';
import type { FaultSchema } from './schemas.ts';

/** A way to break a cluster, as plain JSON. */
export type Fault = v.InferOutput<typeof FaultSchema>;

export type FaultKind = Fault['kind'];

/**
 * A fault on a node changes its process. A fault on links is a set of rules, which the proxy stores under the
 * fault's id.
 */
type Effect<F> =
  | {
      inject: (fault: F, runtime: Runtime) => Promise<void>;
      /** @param start starts a dead node, and waits until it responds */
      undo: (fault: F, runtime: Runtime, start: (node: string) => Promise<void>) => Promise<void>;
    }
  | { rules: (fault: F, nodes: readonly string[]) => DirectedRule[] };

/** The random values for one fault. */
export interface RandomChoices {
  node(): string;
  /** Two different nodes. */
  link(): [from: string, to: string];
  /** All nodes, in two groups. */
  halves(): string[][];
  delayMs(): number;
}

/** A kind of fault that bad days and `dsc chaos random` can draw. */
export interface RandomFault<F = Fault> {
  /** The group of faults that a deep seed turns on or off together. */
  feature: string;
  draw: (choose: RandomChoices) => F;
}

/** Everything that dsc knows about one kind of fault. */
type Definition<F> = Effect<F> & {
  /** Creates the fault from its values, in the order that checks pass them: `faults.loss(0.3, 'node2')`. */
  make: (...values: never[]) => F;
  /** What follows its name in `dsc chaos`. */
  args: string;
  /** What it does, for the help. */
  does: string;
  parse: (typed: FaultArguments) => F;
  /** The nodes that it names. */
  nodes: (fault: F) => string[];
  /** Describes it while it's active: "node2 paused". */
  words: (fault: F) => string;
  /** A sentence that says what just happened. */
  did: (fault: F) => string;
  /** How to undo it, ending in a command. */
  undone: (fault: F) => string;
  /** Absent if it's never drawn at random. */
  random?: RandomFault<F>;
};

/** The share of messages that a random `loss` drops. */
const RANDOM_LOSS = 0.3;

const HEAL = () => 'Undo: dsc chaos heal';

/** The kinds of faults. docs/CONTRIBUTING.md says how to add one. */
const KINDS = {
  /** The node dies at once (SIGKILL), and stays dead until it's restarted. */
  kill: {
    make: (node: string) => ({ kind: 'kill', node }),
    args: '<node>',
    does: 'kill a node at once (SIGKILL)',
    parse: (typed) => ({ kind: 'kill', node: typed.node() }),
    nodes: ({ node }) => [node],
    words: ({ node }) => `${node} killed`,
    did: ({ node }) => `${node} was killed (SIGKILL).`,
    undone: ({ node }) => `Bring it back with: dsc chaos restart ${node}`,
    random: { feature: 'crashes', draw: (choose) => ({ kind: 'kill', node: choose.node() }) },
    inject: ({ node }, runtime) => runtime.kill(node),
    undo: ({ node }, _, start) => start(node),
  },
  /** The node freezes. Its connections stay open. */
  pause: {
    make: (node: string) => ({ kind: 'pause', node }),
    args: '<node>',
    does: 'freeze a node; its connections stay open',
    parse: (typed) => ({ kind: 'pause', node: typed.node() }),
    nodes: ({ node }) => [node],
    words: ({ node }) => `${node} paused`,
    did: ({ node }) => `${node} is paused: it keeps its connections, but doesn't respond.`,
    undone: ({ node }) => `Undo: dsc chaos resume ${node}`,
    random: { feature: 'pauses', draw: (choose) => ({ kind: 'pause', node: choose.node() }) },
    inject: ({ node }, runtime) => runtime.pause(node),
    undo: ({ node }, runtime) => runtime.resume(node),
  },
  /** The node gets only this share (0..1) of one processor. */
  slow: {
    make: (node: string, share: number) => ({ kind: 'slow', node, share }),
    args: '<node> [share]',
    does: "limit a node's CPU time",
    parse: (typed) => {
      const share = parseShare(typed.amount() ?? '5%');
      return { kind: 'slow', node: typed.node(), share };
    },
    nodes: ({ node }) => [node],
    words: ({ node, share }) => `${node} slowed to ${percent(share)} of a processor`,
    did: ({ node, share }) => `${node} now gets only ${percent(share)} of a processor.`,
    undone: HEAL,
    inject: ({ node, share }, runtime) => runtime.slow(node, share),
    undo: ({ node }, runtime) => runtime.slow(node, 1),
  },
  /** No messages pass between the node and any other, in either direction. Clients can still reach it. */
  isolate: {
    make: (node: string) => ({ kind: 'isolate', node }),
    args: '<node>',
    does: 'cut a node off from all the others',
    parse: (typed) => ({ kind: 'isolate', node: typed.node() }),
    nodes: ({ node }) => [node],
    words: ({ node }) => `${node} isolated`,
    did: ({ node }) => `No messages pass between ${node} and the others, but you can still call it.`,
    undone: HEAL,
    random: { feature: 'partitions', draw: (choose) => ({ kind: 'isolate', node: choose.node() }) },
    rules: ({ node }, nodes) => links(nodes, node).map((link) => ({ ...link, cut: true })),
  },
  /** Nodes in different groups can't reach each other. A node outside the groups can reach all of them. */
  partition: {
    make: (groups: string[][]) => ({ kind: 'partition', groups }),
    args: '<node> "<node>,..."',
    does: 'stop all messages between groups',
    parse: (typed) => {
      const groups = typed.groups();
      if (groups.length < 2) throw typed.missing('There must be nodes on both sides.');
      return { kind: 'partition', groups };
    },
    nodes: ({ groups }) => groups.flat(),
    words: ({ groups }) => {
      const sides = groups.map((group) => group.join(', '));
      const [one, other] = sides;
      return sides.length === 2
        ? `${one} cut off from ${other}`
        : `${sides.join(' | ')} cut off from each other`;
    },
    did: ({ groups }) =>
      `${groups.map((group) => group.join(', ')).join('  |  ')}: no messages pass between them.`,
    undone: HEAL,
    random: { feature: 'partitions', draw: (choose) => ({ kind: 'partition', groups: choose.halves() }) },
    rules: ({ groups }) =>
      groups.flatMap((group) => {
        const others = groups.filter((other) => other !== group).flat();
        return group.flatMap((from) => others.map((to) => ({ from, to, cut: true })));
      }),
  },
  /** Nothing that `from` sends reaches `to`. The other direction isn't affected. */
  cut: {
    make: (from: string, to: string) => ({ kind: 'cut', from, to }),
    args: '<from> <to>',
    does: 'stop the messages from one node to another',
    parse: (typed) => ({ kind: 'cut', from: typed.node(), to: typed.node() }),
    nodes: ({ from, to }) => [from, to],
    words: ({ from, to }) => `${from} cut off from ${to} (one way)`,
    did: ({ from, to }) => `Nothing that ${from} sends reaches ${to}.`,
    undone: HEAL,
    random: {
      feature: 'partitions',
      draw(choose) {
        const [from, to] = choose.link();
        return { kind: 'cut', from, to };
      },
    },
    rules: ({ from, to }) => [{ from, to, cut: true }],
  },
  /**
   * Loses this share (0..1) of the messages: between two nodes, to and from one node, or between all nodes.
   */
  loss: {
    make: (share: number, node?: string, other?: string) => ({ kind: 'loss', share, node, other }),
    args: '<share> [node] [other]',
    does: 'drop this percentage of all messages: 30%',
    parse: (typed) => {
      const amount = typed.amount();
      if (amount === undefined) throw typed.missing('How many messages should get lost?');
      const share = parseShare(amount);
      return { kind: 'loss', share, node: typed.optionalNode(), other: typed.optionalNode() };
    },
    nodes: named,
    words: (fault) => `${percent(fault.share)} of the messages ${between(fault)} lost`,
    did: (fault) => `${percent(fault.share)} of the messages ${between(fault)} get lost.`,
    undone: HEAL,
    random: {
      feature: 'bad links',
      draw: (choose) => ({ kind: 'loss', share: RANDOM_LOSS, node: choose.node() }),
    },
    rules: ({ share, node, other }, nodes) =>
      links(nodes, node, other).map((link) => ({ ...link, loss: share })),
  },
  /** Delays every message by this many ms: between two nodes, to and from one node, or between all nodes. */
  delay: {
    make: (ms: number, node?: string, other?: string) => ({ kind: 'delay', ms, node, other }),
    args: '<time> [node] [other]',
    does: 'delay every message by this much: 200ms',
    parse: (typed) => {
      const amount = typed.amount();
      if (amount === undefined) throw typed.missing('How much longer should messages take?');
      const ms = parseDuration(amount);
      return { kind: 'delay', ms, node: typed.optionalNode(), other: typed.optionalNode() };
    },
    nodes: named,
    words: (fault) => `messages ${between(fault)} delayed by ${Math.round(fault.ms)} ms`,
    did: (fault) => `Every message ${between(fault)} takes ${Math.round(fault.ms)} ms longer.`,
    undone: HEAL,
    random: {
      feature: 'bad links',
      draw: (choose) => ({ kind: 'delay', ms: choose.delayMs(), node: choose.node() }),
    },
    rules: ({ ms, node, other }, nodes) =>
      links(nodes, node, other).map((link) => ({ ...link, delayMs: ms })),
  },
} satisfies { [K in FaultKind]: Definition<Extract<Fault, { kind: K }>> };

/** The arguments of each kind of fault in `dsc chaos`, and what the fault does. */
export const FAULTS: Readonly<Record<FaultKind, { readonly args: string; readonly does: string }>> = KINDS;

/** The kinds that can be drawn at random, in the order of the table, which decides what a seed draws. */
export function randomFaultsOn(target: 'nodes' | 'links'): RandomFault[] {
  return Object.values(KINDS).flatMap((definition) => {
    const affects = 'rules' in definition ? 'links' : 'nodes';
    return 'random' in definition && affects === target ? definition.random : [];
  });
}

/** The definition of this fault's kind. */
export function definitionOf(fault: Fault): Definition<Fault> {
  // TypeScript can't tell that a kind's functions only get faults of that kind.
  return KINDS[fault.kind] as unknown as Definition<Fault>;
}

/** The directions in which no message passes because of a fault. @param services all nodes of the cluster */
export function cutsOf(fault: Fault, services: readonly string[]): [from: string, to: string][] {
  const definition = definitionOf(fault);
  const rules = 'rules' in definition ? definition.rules(fault, services) : [];
  return rules.filter(({ cut }) => cut).map(({ from, to }) => [from, to]);
}

export function isFaultKind(name: unknown): name is FaultKind {
  return typeof name === 'string' && Object.hasOwn(KINDS, name);
}

/**
 * @param words what was typed after the kind
 * @param nodes the cluster's nodes
 * @throws UserError if the words don't describe such a fault
 */
export function parseFault(kind: FaultKind, words: readonly string[], nodes: readonly string[]): Fault {
  const { args, parse } = KINDS[kind];
  const typed = new FaultArguments(`${kind} ${args}`, words, nodes);
  const fault = parse(typed);
  typed.end();
  return fault;
}

/** A function for each kind of fault that injects one: `faults.pause('node2')`. */
export type FaultFunctions<Result> = {
  [K in keyof typeof KINDS]: (...values: Parameters<(typeof KINDS)[K]['make']>) => Promise<Result>;
};

/** @param inject called with the fault that each function creates */
export function faultFunctions<Result>(inject: (fault: Fault) => Promise<Result>): FaultFunctions<Result> {
  const functions = Object.entries(KINDS).map(([kind, { make }]) => {
    return [kind, (...values: never[]) => inject((make as (...values: never[]) => Fault)(...values))];
  });
  return Object.fromEntries(functions) as FaultFunctions<Result>;
}

function percent(share: number): string {
  return `${Number((share * 100).toFixed(2))}%`;
}

interface Links {
  node?: string | undefined;
  other?: string | undefined;
}

function named({ node, other }: Links): string[] {
  return [node ?? [], other ?? []].flat();
}

function between({ node, other }: Links): string {
  if (node === undefined) return 'between all nodes';
  return other === undefined ? `to and from ${node}` : `between ${node} and ${other}`;
}

/** The links in both directions: between two nodes, to and from one node, or between all nodes. */
function links(nodes: readonly string[], node?: string, other?: string): { from: string; to: string }[] {
  const isMeant = (from: string, to: string) =>
    (node === undefined || from === node || to === node) &&
    (other === undefined || from === other || to === other);
  return nodes.flatMap((from) =>
    nodes.filter((to) => to !== from && isMeant(from, to)).map((to) => ({ from, to })),
  );
}
