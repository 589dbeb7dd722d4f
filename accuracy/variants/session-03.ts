import type { Variant } from '../alteration.ts';

export const typescript: Variant[] = [
  {
    id: 'points-know-their-position',
    style: "stores each point's position in it, and begins the walk there",
    file: 'store/partitioned/ring.ts',
    replace: [
      ['interface Point {', 'interface Point {\n  position?: number;'],
      ['a.hash - b.hash);', 'a.hash - b.hash).map((point, position) => ({ ...point, position }));'],
      [
        'ring.findIndex((point) => point.hash >= place)',
        'ring.find((point) => point.hash >= place)?.position ?? -1',
      ],
    ],
  },
  {
    id: 'majority-by-floor',
    style: 'calculates a majority as half, rounded down, plus one',
    file: 'store/partitioned/coordinator.ts',
    replace: [['reachable > owners / 2 :', 'reachable >= Math.floor(owners / 2) + 1 :']],
  },
  {
    id: 'owners-in-a-set',
    style: 'walks around the ring by index, and collects the owners in a set',
    file: 'store/partitioned/ring.ts',
    replace: [
      [
        `  const owners: string[] = [];
  for (const { node } of [...ring.slice(start), ...ring.slice(0, start)]) {
    if (!owners.includes(node)) owners.push(node);
    if (owners.length === replicas) break;
  }
  return owners;
`,
        `  const owners = new Set<string>();
  for (let step = 0; step < ring.length && owners.size < replicas; step += 1) {
    owners.add(ring[(start + step) % ring.length]!.node);
  }
  return [...owners];
`,
      ],
    ],
  },
  {
    id: 'sorts-the-two',
    style: 'sorts the two writes by time and writer, and takes the last one',
    file: 'store/partitioned/merge.ts',
    replace: [
      [
        `  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp ? a : b;
  return a.writer > b.writer ? a : b;`,
        `  const [, last] = [a, b].sort(
    (x, y) => x.timestamp - y.timestamp || Number(x.writer > y.writer) - Number(x.writer < y.writer),
  );
  return last!;`,
      ],
    ],
  },
  {
    id: 'waits-for-all-it-reaches',
    style: 'waits for every reachable owner, even if a majority would be enough',
    file: 'store/partitioned/coordinator.ts',
    replace: [
      [
        "    return (answers) => answers >= most || (mode === 'cp' && canServe(answers, owners, mode));",
        "    return (answers) => answers >= most || (mode === 'cp' && answers >= owners);",
      ],
    ],
  },
  {
    id: 'write-waits-for-the-new-ring',
    style:
      'waits up to 1.2 s for a change of the ring to finish, and then writes, instead of refusing at once',
    file: 'store/partitioned/coordinator.ts',
    replace: [
      [
        `  async write(key: string, change: Change): Promise<Entry> {
`,
        `  async write(key: string, change: Change): Promise<Entry> {
    // A new ring is usually ready in a moment, so don't send the client away at once.
    const until = performance.now() + 1_200;
    while (this.#membership.changing && performance.now() < until) {
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
    // This node may have lost the key in the meantime.
    this.#requireOwned(key);
`,
      ],
    ],
  },
  {
    id: 'read-writes-the-newest-entry-back',
    style:
      'in cp, writes the newest entry back to a majority, and copies it while the ring is changing (exercise 5.6 of the book)',
    file: 'store/partitioned/coordinator.ts',
    replace: [
      [
        `    return this.#best(replies.entries);
`,
        `    const best = this.#best(replies.entries);
    if (best === undefined || this.#settings.mode === 'ap') return best;
    const holders = replies.entries.filter((entry) => entry.version === best.version && entry.writer === best.writer);
    if (canServe(holders.length, owners.length, 'cp')) return best;
    const message = { type: 'copy', data: { entries: [best] } };
    const copy = (owner: string) => this.#network.send(owner, message, this.#settings.replicaTimeoutMs);
    const confirmed =
      this.#membership.pending === null
        ? await this.#tellOwners(best, replies)
        : (await gather(owners, copy, this.#enough(owners.length, owners.length))).size;
    if (!canServe(confirmed, owners.length, 'cp')) throw noQuorum(key, replies);
    return best;
`,
      ],
    ],
  },
  {
    id: 'ap-always-serves',
    style: 'returns true in mode ap without looking at the number, because the node itself always responds',
    file: 'store/partitioned/coordinator.ts',
    replace: [
      [
        `  return mode === 'cp' ? reachable > owners / 2 : reachable > 0;
`,
        `  // In ap, this node is enough, and it's always one of the owners.
  return mode === 'ap' || reachable > owners / 2;
`,
      ],
    ],
  },
  {
    id: 'points-with-names',
    style: 'creates the names first, then adds the hashes, and so leaves the name in each point',
    file: 'store/partitioned/ring.ts',
    replace: [
      [
        `  const points: Point[] = [];
  for (const node of nodes) {
    for (let i = 0; i < vnodes; i += 1) points.push({ hash: hash32(\`\${node}#\${i}\`), node });
  }
  return points.sort((a, b) => a.hash - b.hash);
`,
        `  const names = nodes.flatMap((node) => Array.from({ length: vnodes }, (_, i) => ({ node, name: \`\${node}#\${i}\` })));
  const points = names.map((point) => ({ ...point, hash: hash32(point.name) }));
  return points.sort((a, b) => a.hash - b.hash);
`,
      ],
    ],
  },
  {
    id: 'points-with-getters',
    style: 'makes its points with a class that has a getter for the hash',
    file: 'store/partitioned/ring.ts',
    replace: [
      [
        'export interface RingState',
        `class VirtualNode {
  readonly node: string;
  readonly #hash: number;

  constructor(node: string, number: number) {
    this.node = node;
    this.#hash = hash32(node + '#' + number);
  }

  get hash(): number {
    return this.#hash;
  }
}

export interface RingState`,
      ],
      [`{ hash: hash32(\`\${node}#\${i}\`), node }`, 'new VirtualNode(node, i)'],
    ],
  },
];

export const python: Variant[] = [
  {
    id: 'largest-pair',
    style: 'takes the larger of the two by time and writer',
    file: 'store/partitioned/merge.py',
    replace: [
      [
        `    if a.timestamp != b.timestamp:
        return a if a.timestamp > b.timestamp else b
    return a if a.writer > b.writer else b`,
        `    return max(a, b, key=lambda entry: (entry.timestamp, entry.writer))`,
      ],
    ],
  },
  {
    id: 'owners-in-a-dict',
    style: 'keeps the owners as the keys of a dict, which remembers their order',
    file: 'store/partitioned/ring.py',
    replace: [
      [
        `    owners: list[str] = []
    for point in [*ring[start:], *ring[:start]]:
        if point.node not in owners:
            owners.append(point.node)
        if len(owners) == replicas:
            break
    return owners
`,
        `    nodes = dict.fromkeys(point.node for point in [*ring[start:], *ring[:start]])
    return list(nodes)[:replicas]
`,
      ],
    ],
  },
  {
    id: 'read-copies-the-newest-entry',
    style:
      'in cp, copies the newest entry to a majority before it returns it (ABD, exercise 5.6 of the book)',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        `        return self._best(replies.entries)
`,
        `        best = self._best(replies.entries)
        mode = self._settings.mode
        if best is None or mode == "ap" or can_serve(replies.entries.count(best), len(replies.owners), mode):
            return best
        # A majority has to have this entry before anyone sees it. Otherwise, the next read could return an older one.
        message = Message("copy", {"entries": [asdict(best)]})

        async def copy(owner: str) -> None:
            await self._network.send(owner, message, self._settings.replica_timeout_ms)

        enough = self._enough(len(replies.owners), len(replies.owners))
        copied = await gather(replies.owners, copy, enough)
        if not can_serve(len(copied), len(replies.owners), mode):
            raise _no_quorum(key, replies)
        return best
`,
      ],
    ],
  },
  {
    id: 'points-with-getters',
    style: 'makes its points with a class that has a property for the hash',
    file: 'store/partitioned/ring.py',
    replace: [
      [
        'def build_ring(',
        `class VirtualNode:
    def __init__(self, node: str, number: int) -> None:
        self.node = node
        self._hash = hash32(f"{node}#{number}")

    @property
    def hash(self) -> int:
        return self._hash


def build_ring(`,
      ],
      ['Point(hash32(f"{node}#{i}"), node)', 'VirtualNode(node, i)'],
    ],
  },
];
