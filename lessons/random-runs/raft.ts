/** Runs a Raft core. It takes the place of the shell: two timers, a disk, and the order of the effects. */
import type * as Core from '../../solutions/consensus/core.ts';
import type { Effects } from '../../solutions/consensus/effects.ts';
import type { Input } from '../../solutions/consensus/inputs.ts';
import type * as Messages from '../../solutions/consensus/messages.ts';
import { isPreVote } from '../../src/verify/authoring.ts';
import { below } from '../shared/rng.ts';
import type { Adapter, RandomCluster } from './cluster.ts';
import { copyOf } from './copy.ts';
import { TIMES } from './mix.ts';
import type { Call, Node, Protocol, Request, Status } from './node.ts';
import type { Read } from './rules.ts';
import type { RuleName } from './texts.ts';

type LogEntry = Messages.LogEntry;
type RaftMessage = Messages.RaftMessage;

export const RAFT: Adapter = {
  // Two round trips: one to go back, and one to send the entry.
  catchUpMs: 10,
  entry: (index, term): LogEntry => ({ index, term, command: null }),
  valueOf: (entry) =>
    (entry as LogEntry).command?.key === 'k' ? (entry as LogEntry).command!.value : undefined,
  start: (cluster, node, load) => new Raft(cluster, node, load('consensus/core'), load('consensus/messages')),
};

class Raft implements Protocol {
  readonly #cluster: RandomCluster;
  readonly #node: Node;
  readonly #step: typeof Core.step;
  readonly #parse: typeof Messages.parseMessage;
  readonly #state: Core.RaftNode;
  /** By id. */
  readonly #reads: Read[] = [];
  /** The node's log at its last save. As in the real storage, new entries are recognized by identity. */
  #written: LogEntry[];
  #applied = 0;
  #timers = 0;

  constructor(cluster: RandomCluster, node: Node, core: typeof Core, messages: typeof Messages) {
    const { id, disk } = node;
    const saved = { currentTerm: disk.term, votedFor: disk.votedFor, log: copyOf(disk.log) as LogEntry[] };
    const peers = cluster.ids.filter((peer) => peer !== id);
    this.#cluster = cluster;
    this.#node = node;
    this.#step = core.step;
    this.#parse = messages.parseMessage;
    this.#written = [...saved.log];
    this.#state = core.createState(id, peers, saved, cluster.mix.maxEntries);
    this.#restartElectionTimer();
    const beat = () => {
      if (this.#state.state === 'leader') this.#handle({ type: 'heartbeatTimeout' });
      node.process.after(TIMES.heartbeatMs, beat);
    };
    node.process.after(TIMES.heartbeatMs, beat);
  }

  status(): Status {
    const { state, currentTerm, votedFor, leader, log, commitIndex } = this.#state;
    return { role: state, term: currentTerm, votedFor, leader, lastIndex: log.length, commitIndex };
  }

  termAt(index: number): number | undefined {
    return this.#state.log[index - 1]?.term;
  }

  entriesFrom(index: number): LogEntry[] {
    return this.#state.log.slice(index - 1);
  }

  hasApplied(index: number): boolean {
    return this.#applied >= index;
  }

  receive(call: Call): void {
    const message = this.#parse(copyOf(call.request.body), [call.sender.id], this.#node.id);
    this.#handle({ type: 'request', message }, ({ reply }) => {
      if (!reply) return this.#fail('responds', `has no reply to ${call.sender.id}'s ${message.type}`);
      const body = this.#parse(copyOf(reply), [this.#node.id], call.sender.id);
      const isAccepted = 'success' in body.data ? body.data.success : Object(body.data).voteGranted === true;
      this.#cluster.network.respond(this.#node, call, { term: body.term, isAccepted, body });
    });
  }

  write(): void {
    const { rules } = this.#cluster;
    const value = rules.onWrite(this.#node);
    this.#handle({ type: 'propose', command: { key: 'k', value } }, ({ proposed }) => {
      if (proposed) rules.onAcknowledged(this.#node, value, proposed.index, 'log');
      else rules.onRefused(this.#node, value);
    });
  }

  read(): void {
    if (this.#cluster.topic !== 'reads') return;
    const id = this.#reads.push(this.#cluster.rules.onRead(this.#node, 'strong'));
    this.#handle({ type: 'read', id });
  }

  /** @param onSaved gets the effects once the state is on disk, before any request leaves */
  #handle(input: Input, onSaved?: (effects: Effects) => void): void {
    const { rules } = this.#cluster;
    if (rules.isFlooded && input.type === 'response') this.#findFlood();
    const effects = this.#step(this.#state, input);
    if (effects.persist) this.#save();
    rules.observe(this.#node);
    onSaved?.(effects);
    for (const message of effects.send) this.#send(message);
    if (effects.resetElectionTimer) this.#restartElectionTimer();
    if (this.#cluster.topic === 'elections') return;
    for (const entry of effects.apply) this.#apply(entry);
    for (const { id, confirmed } of effects.reads) {
      const read = this.#reads[id - 1];
      delete this.#reads[id - 1];
      if (read && confirmed) rules.onServed(this.#node, read, 'strong', rules.versionAt(this.#applied));
    }
  }

  #save(): void {
    const { currentTerm, votedFor, log } = this.#state;
    const { disk } = this.#node;
    disk.term = currentTerm;
    disk.votedFor = votedFor;
    disk.log = log.map((entry, n) => (entry === this.#written[n] ? disk.log[n]! : copyOf(entry)));
    this.#written = [...log];
    this.#cluster.rules.onSaved(this.#node);
  }

  #send(message: RaftMessage): void {
    const { host, mix } = this.#cluster;
    const { to, term } = message;
    const sent = { ...message };
    let request: Request;
    if (sent.type === 'AppendEntries') {
      const { prevLogIndex, prevLogTerm, entries: all, leaderCommit } = sent.data;
      if (all.length > mix.maxEntries)
        this.#fail('few-entries', `sends ${all.length} entries, but the limit is ${mix.maxEntries}`);
      // If entries are large, the shell sends fewer.
      const entries = all.slice(
        0,
        this.#cluster.happens(mix.duplicates) ? below(host, all.length) : all.length,
      );
      sent.data = { ...sent.data, entries };
      const position = { index: prevLogIndex, term: prevLogTerm };
      const body = copyOf(sent);
      request = {
        kind: 'append',
        to,
        term,
        position,
        entries: body.data.entries,
        commitIndex: leaderCommit,
        body,
      };
    } else {
      const { lastLogIndex, lastLogTerm } = sent.data as Messages.RequestVote;
      const position = { index: lastLogIndex, term: lastLogTerm };
      request = { kind: isPreVote(sent) ? 'pre-vote' : 'vote', to, term, position, body: copyOf(sent) };
    }
    this.#cluster.network.send(this.#node, request, (response) => {
      if (response) this.#handle({ type: 'response', sent, message: copyOf(response.body) as RaftMessage });
    });
  }

  #apply({ index, term }: LogEntry): void {
    this.#applied += 1;
    if (index !== this.#applied)
      this.#fail('applies', `applies entry ${index} after entry ${this.#applied - 1}`);
    if (index > this.#state.commitIndex || term !== this.termAt(index))
      this.#fail('applies', `applies entry ${index} of term ${term}, which it hasn't committed`);
  }

  #restartElectionTimer(): void {
    const { electionMinMs, electionMaxMs } = TIMES;
    const timer = ++this.#timers;
    this.#node.process.after(
      electionMinMs + this.#cluster.host.random() * (electionMaxMs - electionMinMs),
      () => {
        if (timer === this.#timers) this.#handle({ type: 'electionTimeout' });
      },
    );
  }

  /** `step` only returns its messages. But each one names its sender, so the code that makes it reads the node's id. */
  #findFlood(): void {
    const get = () => {
      this.#cluster.rules.failFlood(this.#node, new Error());
      return this.#node.id;
    };
    Object.defineProperty(this.#state, 'id', { get, configurable: true });
  }

  #fail(rule: RuleName, act: string): void {
    this.#cluster.fail(rule, this.#node.id, `${this.#node.id} ${act}`);
  }
}
