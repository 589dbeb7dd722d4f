/**
 * The rules of the contract that can be checked after a step. They see every node's memory and disk, so they notice a
 * vote, a commit, or a read that nothing justifies, even if it does no harm in this run. texts.ts has their wording.
 * Python has the same rules, and test/support/rule-traces.ts goes through both.
 */
import { copyOf } from './copy.ts';
import { TIMES } from './mix.ts';
import type { Call, Cluster, Entries, Entry, Node, Peer, Request, Response, Status } from './node.ts';
import { endOf, hasEntry, isBehind } from './node.ts';
import type { RuleName } from './texts.ts';

/** This many requests in a row that bring no progress are a flood. Correct nodes send a few hundred. */
const FLOOD = 4_000;

export type ReadLevel = 'strong' | 'quorum' | 'session' | 'eventual';

/** What was true when a client's read arrived. */
export interface Read {
  /** Later calls have higher numbers. */
  number: number;
  /** The index of the latest committed write. */
  version: number;
  /** The state of the node that got it. */
  status: Status;
}

export class RuleChecker {
  readonly #cluster: Cluster;
  readonly #adapter: Pick<Entries, 'valueOf'>;
  /** By term: its only leader, and that leader's log, which grows but never loses an entry. */
  readonly #leaders = new Map<number, { node: Node; log: Entry[] }>();
  /** By voter and term: the first candidate that it voted for. That never changes, even after a restart. */
  readonly #votes = new Map<string, string>();
  /** By index and term: what the entry holds, and the term of the one before it. Every log has to agree. */
  readonly #entries = new Map<string, { value: unknown; previousTerm: number }>();
  /** The longest log that any node has committed. It only grows, and what others commit has to be a prefix of it. */
  readonly #committed: Entry[] = [];
  /** By value: each write leaves `asked` at most once, when it enters a log, or its client is told that it won't. */
  readonly #writes = new Map<unknown, 'asked' | 'logged' | 'refused'>();
  /** By a write's value: the number of the event in which it arrived. */
  readonly #arrivals = new Map<unknown, number>();
  /** How many requests have been sent since a log last changed, or a leader went further back in its log. */
  #idleCalls = 0;

  constructor(cluster: Cluster, adapter: Pick<Entries, 'valueOf'>) {
    this.#cluster = cluster;
    this.#adapter = adapter;
  }

  get isFlooded(): boolean {
    return this.#idleCalls > FLOOD;
  }

  /** Ends the run. @param error its stack has the code that sends the messages */
  failFlood({ id }: Node, error?: Error): void {
    this.#cluster.fail('no-flood', id, `the nodes have sent ${FLOOD} requests that changed nothing`, {
      error,
    });
  }

  /** Whether two other nodes have led, and this one hasn't. */
  isNewcomer(node: Node): boolean {
    return node.led.term === 0 && this.#leaders.size >= 2;
  }

  /** Accepts the entries that a disk has when the run begins. */
  knowEntries(log: readonly Entry[]): void {
    for (const { index, term } of log) {
      this.#entries.set(`${index} ${term}`, { value: undefined, previousTerm: log[index - 2]?.term ?? 0 });
    }
  }

  // A node's state

  /** Looks at what a node has done since the last call. */
  observe(node: Node): void {
    const before = node.status;
    node.status = node.protocol.status();
    this.#checkRole(node, before);
    if (this.#cluster.topic === 'elections') {
      node.log = [...node.protocol.entriesFrom(1)];
      return;
    }
    this.#checkLog(node);
    if (node.status.commitIndex !== before.commitIndex) this.#checkCommit(node, before.commitIndex);
  }

  #checkRole(node: Node, before: Status): void {
    const { role, term, votedFor, leader } = node.status;
    const hasChanged = role !== before.role || term !== before.term || leader !== before.leader;
    if (hasChanged) {
      this.#cluster.note('state', node.id, '', { role, term, leader });
      const other = before.role === 'leader' ? 'deposed' : 'changed';
      this.#cluster.onTransition(node, role === 'leader' ? 'elected' : other);
      node.activeAt = this.#cluster.host.now;
      node.changedAt = this.#cluster.host.now;
    }
    if (term < before.term) this.#fail('remembers', node, `goes back from term ${before.term} to ${term}`);
    if (term < node.seenTerm)
      this.#fail('later-term', node, `has seen term ${node.seenTerm}, but stays in ${term}`);
    if (term === before.term && before.votedFor && votedFor !== before.votedFor)
      this.#fail('one-vote', node, `takes back its vote for ${before.votedFor} in term ${term}`);
    if (!hasChanged) return;
    if (role === 'leader' && before.role === 'leader' && term > before.term)
      this.#fail('later-term', node, `enters term ${term}, but still calls itself the leader`);
    if (role === 'leader' && before.role === 'follower' && term === node.led.term)
      this.#fail('majority-votes', node, `has stepped down, but becomes the leader of term ${term} again`);
    if (role === 'leader') this.#checkLeader(node, term, 'becomes the leader');
    const isTrue = leader === node.id ? role === 'leader' : leader === this.#leaders.get(term)?.node.id;
    if (leader !== null && !isTrue)
      this.#fail('names-leader', node, `names ${leader} as the leader of term ${term}`);
  }

  /** @param act what the node does that only the leader of this term may do */
  #checkLeader(node: Node, term: number, act: string): void {
    const known = this.#leaders.get(term)?.node;
    if (known === node) return;
    const voters = this.#agreeing(node, (peer) => peer.votes.has(term));
    if (voters.length < this.#cluster.majority) {
      const rule = node.status.role === 'leader' ? 'majority-votes' : 'only-the-leader';
      this.#fail(rule, node, `${act} in term ${term}, with the votes of ${this.#few(voters)}`);
    } else if (known) {
      this.#fail('one-leader', node, `${act} in term ${term}, which ${known.id} has won`);
    }
    this.#leaders.set(term, { node, log: node.log });
    node.led = { term, after: node.log.length, at: this.#cluster.host.now };
    for (const peer of node.peers.values()) Object.assign(peer, { stored: 0, lowestSent: Infinity });
  }

  #checkLog(node: Node): void {
    const { term, lastIndex } = node.status;
    let same = Math.min(node.log.length, lastIndex);
    while (same > 0 && node.log[same - 1]!.term !== node.protocol.termAt(same)) same -= 1;
    const removed = node.log[same];
    if (removed) {
      const leader = this.#leaders.get(term);
      if (!leader || hasEntry(leader.log, removed))
        this.#fail(
          'keeps-entries',
          node,
          `removes entry ${removed.index}, which doesn't conflict with the leader's`,
        );
      // If this node has led, that term keeps the old list.
      node.log = node.log.slice(0, same);
    }
    if (!removed && same === lastIndex) return;
    this.#idleCalls = 0;
    for (const entry of node.protocol.entriesFrom(same + 1)) this.#checkEntry(node, entry);
  }

  #checkEntry(node: Node, entry: Entry): void {
    const { index, term } = entry;
    const value = this.#adapter.valueOf(entry);
    const previousTerm = endOf(node.log).term;
    const known = this.#entries.get(`${index} ${term}`);
    if (index !== node.log.length + 1) {
      this.#fail('logs-match', node, `puts entry ${index} right after entry ${node.log.length}`);
    } else if (!known) {
      this.#checkLeader(node, term, `writes entry ${index}`);
      if (term < node.status.term)
        this.#fail('only-the-leader', node, `writes entry ${index} in the old term ${term}`);
      if (value !== undefined) this.#settleWrite(node, value, 'logged');
      this.#entries.set(`${index} ${term}`, { value, previousTerm });
    } else if (known.previousTerm !== previousTerm || known.value !== value) {
      this.#fail(
        'logs-match',
        node,
        `adds entry ${index} of term ${term} to a log that differs from its leader's`,
      );
    }
    node.log.push(copyOf(entry));
  }

  #checkCommit(node: Node, before: number): void {
    const { role, term, commitIndex } = node.status;
    const entry = node.log[commitIndex - 1];
    this.#cluster.note('note', node.id, `commitIndex=${commitIndex}`);
    const isNew = commitIndex > this.#committed.length;
    if (commitIndex < before) {
      this.#fail('commit-grows', node, `lowers its commit index from ${before} to ${commitIndex}`);
    } else if (!entry) {
      this.#fail('follower-commit', node, `commits entry ${commitIndex}, which isn't in its log`);
    } else if (isNew && role === 'leader' && entry.term !== term) {
      this.#fail('own-term', node, `leads in term ${term}, and commits ${words(entry)}`);
    } else if (isNew && entry.term !== node.led.term) {
      this.#fail('follower-commit', node, `commits entry ${commitIndex}, which no leader has committed`);
    } else if (isNew) {
      const isSaved = hasEntry(node.disk.log, entry);
      const holders = this.#agreeing(node, (peer) => peer.stored >= commitIndex).slice(isSaved ? 0 : 1);
      const unsaved = isSaved ? '' : ". It hasn't saved the entry itself";
      const act = `commits entry ${commitIndex}, but knows that it's on the disks of ${this.#few(holders)}${unsaved}`;
      if (holders.length < this.#cluster.majority) this.#fail('majority-commits', node, act);
    }
    for (const each of node.log.slice(before, commitIndex)) {
      if (each.index > this.#committed.length) this.#committed.push(each);
      if (hasEntry(this.#committed, each)) continue;
      this.#fail('follower-commit', node, `commits ${words(each)}, but the leader's is another one`);
    }
    if (!isNew) return;
    this.#cluster.onTransition(node, 'committed');
    this.onSaved(node);
  }

  /** If all nodes lost power now, no node that lacks a committed entry could be elected (Raft paper, section 5.4). */
  onSaved(node: Node): void {
    const entry = endOf(this.#committed);
    const logs = [...this.#cluster.disks.values()].map(({ log }) => log);
    for (const [id, { log }] of this.#cluster.disks) {
      if (hasEntry(log, entry)) continue;
      const votes = logs.filter((other) => !isBehind(endOf(log), endOf(other))).length;
      if (votes < this.#cluster.majority) continue;
      const seen = `entry ${entry.index} is committed, but after a power failure, ${id} could be elected without it`;
      this.#cluster.fail('committed-stays', node.id, seen);
    }
  }

  /** A correct timer can take two timeouts to notice, and a node can wait for a response first. */
  checkTimers(node: Node): void {
    const { host, mix, majority } = this.#cluster;
    const since = host.now - 2 * TIMES.electionMaxMs - mix.rpcTimeoutMs;
    if (node.activeAt > since || node.syncedAt > since) return;
    const ms = Math.round(host.now - since);
    if (node.status.role !== 'leader') {
      this.#fail('keeps-trying', node, `has heard from no leader for ${ms} ms, but asks for no votes`);
    } else if (this.#agreeing(node, ({ heardAt }) => heardAt > since).length < majority) {
      this.#fail('steps-down', node, `still leads, although no majority has responded for ${ms} ms`);
    }
  }

  // Messages

  /** Call `observe` first. */
  onSend(node: Node, request: Request): void {
    const { kind, to, term, position, entries = [], commitIndex = 0 } = request;
    if (++this.#idleCalls > 2 * FLOOD) this.failFlood(node);
    if (kind === 'vote' || kind === 'pre-vote') node.activeAt = this.#cluster.host.now;
    if (kind === 'vote') {
      this.#checkVote(node, term, node.id);
      const isCandidate = node.status.role === 'candidate' && node.status.term === term;
      if (isCandidate && (isBehind(position!, endOf(node.log)) || isBehind(endOf(node.log), position!)))
        this.#fail(
          'true-position',
          node,
          `says that its log ends with ${words(position!)}, not ${words(endOf(node.log))}`,
        );
    }
    if (kind !== 'heartbeat' && kind !== 'append') return;
    this.#checkLeader(node, term, `acts as ${to}'s leader`);
    if (this.#cluster.topic === 'elections') return;
    if (commitIndex > this.#committed.length)
      this.#fail(
        'majority-commits',
        node,
        `tells ${to} that entry ${commitIndex} is committed, which it isn't`,
      );
    if (!position) return;
    // Going back is progress, too.
    if (position.index < node.peer(to).lowestSent) this.#idleCalls = 0;
    node.peer(to).lowestSent = Math.min(node.peer(to).lowestSent, position.index);
    const { log } = this.#leaders.get(term)!;
    const last = entries.at(-1) ?? position;
    if (!hasEntry(log, position) || !hasEntry(log, last) || last.index !== position.index + entries.length)
      this.#fail(
        'true-entries',
        node,
        `sends ${to} ${entries.length} entries after ${words(position)}, which isn't what its log has`,
      );
  }

  onRequest(node: Node, call: Call): void {
    const { kind, term } = call.request;
    call.arrival = { at: this.#cluster.host.now, term: node.status.term, end: endOf(node.log) };
    if ((kind === 'heartbeat' || kind === 'append') && term >= node.status.term)
      node.activeAt = this.#cluster.host.now;
  }

  onRespond(node: Node, call: Call, response: Response): void {
    const { sender, request } = call;
    const { kind, term, position, entries = [] } = request;
    const arrival = call.arrival!;
    const { disk } = node;
    this.observe(node);
    const end = endOf(disk.log);
    // A log that ends in an entry from a leader's term matches that leader's log.
    call.stored = end.term === term ? end.index : 0;
    if (kind === 'pre-vote' || kind === 'other') return;
    // A node that knows its leader may ignore a candidate.
    const leastTerm = kind === 'vote' && !response.isAccepted ? arrival.term : Math.max(term, arrival.term);
    if (response.isAccepted && term < arrival.term)
      this.#fail(
        'earlier-term',
        node,
        `is in term ${arrival.term}, but accepts ${sender.id}'s message from term ${term}`,
      );
    if (response.term < leastTerm)
      this.#fail('later-term', node, `has seen term ${leastTerm}, but responds with term ${response.term}`);
    if (response.term > disk.term)
      this.#fail('remembers', node, `responds before term ${response.term} is on its disk`);
    if (!response.isAccepted) return;
    node.activeAt = this.#cluster.host.now;
    if (kind === 'vote') {
      const isFirst = !this.#votes.has(`${node.id} ${term}`);
      if (isFirst && isBehind(position!, arrival.end) && isBehind(position!, endOf(node.log)))
        this.#fail(
          'up-to-date',
          node,
          `has ${words(arrival.end)}, but votes for ${sender.id}, whose log ends with ${words(position!)}`,
        );
      this.#checkVote(node, term, sender.id);
      this.#cluster.onTransition(node, 'voted');
    } else if (response.term === term) {
      // During a slow sync, a node can lose its leader again.
      const isFollowing = node.status.role === 'follower' && node.status.leader === sender.id;
      if (!isFollowing && node.changedAt <= arrival.at)
        this.#fail('follows', node, `accepts ${sender.id}'s message in term ${term}, but doesn't follow it`);
      const last = entries.at(-1) ?? position;
      if (!last || this.#cluster.topic === 'elections') return;
      if (!hasEntry(node.log, last))
        this.#fail(
          'fits',
          node,
          `accepts a message that ends with ${words(last)}, but doesn't have that entry`,
        );
      if (entries.length > 0 && !hasEntry(disk.log, last))
        this.#fail('entries-on-disk', node, `confirms entry ${last.index} before it's on its disk`);
    }
  }

  /** Call this right before the sender gets the response. */
  onResponse({ sender: node, request, number, stored = 0 }: Call, response: Response): void {
    const { kind, to, term } = request;
    const peer = node.peer(to);
    peer.heardAt = this.#cluster.host.now;
    peer.answered = Math.max(peer.answered, number);
    if (kind === 'pre-vote') return;
    if (kind !== 'other') node.seenTerm = Math.max(node.seenTerm, response.term);
    if (kind === 'vote' && response.isAccepted) peer.votes.add(term);
    // A peer that has accepted a message can enter a later term before its response leaves.
    if (response.isAccepted || response.term <= term) peer.agreed = Math.max(peer.agreed, number);
    if (response.term <= term && term === node.led.term) peer.stored = Math.max(peer.stored, stored);
  }

  #checkVote(node: Node, term: number, candidate: string): void {
    const { id, disk } = node;
    const first = this.#votes.get(`${id} ${term}`) ?? candidate;
    this.#votes.set(`${id} ${term}`, first);
    if (first !== candidate)
      this.#fail('one-vote', node, `votes for both ${first} and ${candidate} in term ${term}`);
    if (disk.term < term || (disk.term === term && disk.votedFor !== candidate))
      this.#fail(
        'remembers',
        node,
        `sends a message before its vote for ${candidate} in term ${term} is on its disk`,
      );
  }

  // Clients

  /** @returns a value that no other write has */
  onWrite({ id }: Node): number {
    const value = this.#writes.size + 1;
    this.#writes.set(value, 'asked');
    this.#cluster.note('note', id, `a write of ${value} arrives`);
    this.#arrivals.set(value, this.#cluster.events.length);
    return value;
  }

  /** The client is told that nothing has happened. */
  onRefused(node: Node, value: number): void {
    this.observe(node);
    this.#settleWrite(node, value, 'refused');
  }

  #settleWrite(node: Node, value: unknown, fate: 'logged' | 'refused'): void {
    if (this.#writes.get(value) !== 'asked')
      this.#fail(
        'refusal-is-final',
        node,
        `adds the write of ${value} to its log, but also refuses or repeats it`,
        this.#arrivals.get(value),
      );
    this.#writes.set(value, fate);
  }

  /** @param ack where the write has to be by now. `log` is only this node's memory. */
  onAcknowledged(node: Node, value: number, index: number, ack: 'log' | 'one' | 'majority' | 'all'): void {
    this.observe(node);
    const has = (log: readonly Entry[]) =>
      log[index - 1] !== undefined && this.#adapter.valueOf(log[index - 1]!) === value;
    const expect = (holds: boolean, why: string) =>
      holds ||
      this.#fail(
        'acknowledges',
        node,
        `says that the write of ${value} is entry ${index}, ${why}`,
        this.#arrivals.get(value),
      );
    // With ack=one, a write may be lost, even during its own sync.
    if (ack === 'one') expect(has(node.disk.log) || !has(node.log), "before it's on its disk");
    else expect(has(node.log) || has(this.#committed), "but its log doesn't have it there");
    if (ack === 'majority') expect(has(this.#committed), "before it's committed");
    if (ack === 'all')
      expect(
        [...this.#cluster.disks.values()].every(({ log }) => has(log)),
        "before it's on all disks",
      );
  }

  /** The index of the latest committed write, up to this index. */
  versionAt(index = this.#committed.length): number {
    const isWrite = (entry: Entry) => entry.index <= index && this.#adapter.valueOf(entry) !== undefined;
    return this.#committed.findLast(isWrite)?.index ?? 0;
  }

  onRead(node: Node, level: ReadLevel): Read {
    this.#cluster.note('note', node.id, `a ${level} read arrives`);
    return { number: this.#cluster.events.length, version: this.versionAt(), status: node.status };
  }

  /** @param version the index of the write that the read returns */
  onServed(node: Node, read: Read, level: ReadLevel, version: number): void {
    this.observe(node);
    node.servedReads += 1;
    const { role, term, commitIndex } = node.status;
    const fail = (rule: RuleName, how: string) =>
      this.#cluster.fail(rule, node.id, `${node.id} serves this read ${how}`, { cause: read.number });
    if (version > this.#committed.length) fail('fresh-reads', `from entry ${version}, which isn't committed`);
    const stillLeads = role === 'leader' && read.status.role === 'leader' && term === read.status.term;
    if (level === 'strong' && stillLeads && node.log[commitIndex - 1]?.term !== term)
      fail('new-leader-reads', `before it has committed an entry of term ${term}`);
    if (this.#cluster.topic !== 'reads' || level === 'eventual') return;
    const asked = this.#agreeing(
      node,
      (peer) => (level === 'strong' ? peer.agreed : peer.answered) > read.number,
    );
    // A read can also be an entry in the log, which a later leader may commit.
    const isInLog = this.#committed[read.status.lastIndex]?.term === read.status.term;
    if (level !== 'session' && asked.length < this.#cluster.majority && !isInLog)
      fail(`${level}-reads`, `after ${this.#few(asked)} have confirmed it`);
    if (version < read.version)
      fail(
        level === 'session' ? 'session-reads' : 'fresh-reads',
        `without the write in entry ${read.version}`,
      );
  }

  /** The nodes that this one may count: itself, and then the peers for which this is true. */
  #agreeing({ id, peers }: Node, counts: (peer: Peer) => boolean): string[] {
    return [id, ...[...peers.keys()].filter((peer) => counts(peers.get(peer)!))];
  }

  #few(ids: string[]): string {
    return `only ${ids.length} of ${this.#cluster.ids.length} nodes (${ids.toSorted().join(', ') || 'none'})`;
  }

  #fail(rule: RuleName, { id }: Node, act: string, cause?: number): void {
    this.#cluster.fail(rule, id, `${id} ${act}`, { cause });
  }
}

function words({ index, term }: Entry): string {
  return `entry ${index} of term ${term}`;
}
