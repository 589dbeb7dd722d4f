import type { Mutant } from '../alteration.ts';

const RING = 'store/partitioned/ring.ts';
const MERGE = 'store/partitioned/merge.ts';
const COORDINATOR = 'store/partitioned/coordinator.ts';
const REPLICA = 'store/partitioned/replica.ts';
const CLIENT_API = 'store/partitioned/client-api.ts';
const NODE = 'store/partitioned/node.ts';

/** The body of the solution's merge. */
const MERGE_BODY = `  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp ? a : b;
  return a.writer > b.writer ? a : b;`;
const MERGE_BODY_PY = `    if a.timestamp != b.timestamp:
        return a if a.timestamp > b.timestamp else b
    return a if a.writer > b.writer else b
`;

export const typescript: Mutant[] = [
  {
    id: 'ring-not-sorted',
    mistake: 'leaves the points in the order in which it created them',
    file: RING,
    replace: [['return points.sort((a, b) => a.hash - b.hash);', 'return points;']],
  },
  {
    id: 'ring-sorted-as-text',
    mistake: 'sorts the hashes as strings, so 10 comes before 9',
    file: RING,
    replace: [
      [
        'return points.sort((a, b) => a.hash - b.hash);',
        'return points.sort((a, b) => (String(a.hash) < String(b.hash) ? -1 : 1));',
      ],
    ],
  },
  {
    id: 'ring-one-point',
    mistake: 'gives each node one point instead of VNODES',
    ignores: 'Make vnodes points for each node with hash32, and sort them all by their hash.',
    file: RING,
    replace: [['for (let i = 0; i < vnodes; i += 1)', 'for (let i = 0; i < 1; i += 1)']],
  },
  {
    id: 'ring-counts-from-one',
    mistake: 'numbers the points from 1',
    file: RING,
    replace: [[`hash32(\`\${node}#\${i}\`)`, `hash32(\`\${node}#\${i + 1}\`)`]],
  },
  {
    id: 'ring-built-once',
    mistake: 'keeps its first ring when nodes join or leave',
    file: RING,
    replace: [
      ['export function buildRing(', 'let built: Point[] | undefined;\n\nexport function buildRing('],
      [
        '  return points.sort((a, b) => a.hash - b.hash);',
        '  built ??= points.sort((a, b) => a.hash - b.hash);\n  return built;',
      ],
    ],
  },
  {
    id: 'ring-does-not-wrap',
    mistake: "gives keys after the last point to that point's node instead of starting over",
    file: RING,
    replace: [
      ['const start = found === -1 ? 0 : found;', 'const start = found === -1 ? ring.length - 1 : found;'],
    ],
  },
  {
    id: 'ring-backwards',
    mistake: 'takes the point before the key instead of the one after it',
    file: RING,
    replace: [
      [
        'ring.findIndex((point) => point.hash >= place)',
        'ring.findLastIndex((point) => point.hash <= place)',
      ],
    ],
  },
  {
    id: 'owners-repeat',
    mistake: 'takes the next REPLICAS points, even if they belong to the same node',
    ignores:
      "Find the first point that isn't before the key's hash32, and keep going from there until the number of different nodes equals replicas.",
    file: RING,
    replace: [['if (!owners.includes(node)) owners.push(node);', 'owners.push(node);']],
  },
  {
    id: 'owner-by-modulo',
    mistake: 'uses the hash modulo the number of nodes',
    file: RING,
    replace: [
      [
        'for (const { node } of [...ring.slice(start), ...ring.slice(0, start)]) {',
        'const nodes = [...new Set(ring.map((point) => point.node))].sort();\n  const first = place % nodes.length;\n  for (const node of [...nodes.slice(first), ...nodes.slice(0, first)]) {',
      ],
    ],
  },
  {
    id: 'cp-always-serves',
    mistake: 'in cp, serves requests as soon as one owner responds',
    file: COORDINATOR,
    replace: [["return mode === 'cp' ? reachable > owners / 2 : reachable > 0;", 'return reachable > 0;']],
  },
  {
    id: 'cp-needs-all',
    mistake: 'in cp, needs every owner',
    file: COORDINATOR,
    replace: [
      [
        "mode === 'cp' ? reachable > owners / 2 : reachable > 0",
        "mode === 'cp' ? reachable === owners : reachable > 0",
      ],
    ],
  },
  {
    id: 'cp-one-too-few',
    mistake: 'treats a third of the owners as a majority',
    file: COORDINATOR,
    replace: [['reachable > owners / 2 :', 'reachable >= Math.floor(owners / 2) :']],
  },
  {
    id: 'cp-half-is-enough',
    mistake: 'treats half of the owners as a majority, which is right for three and wrong for two',
    file: COORDINATOR,
    replace: [['reachable > owners / 2 :', 'reachable >= owners / 2 :']],
  },
  {
    id: 'ap-needs-majority',
    mistake: 'in ap, refuses without a majority, too',
    file: COORDINATOR,
    replace: [
      ["return mode === 'cp' ? reachable > owners / 2 : reachable > 0;", 'return reachable > owners / 2;'],
    ],
  },
  {
    id: 'modes-swapped',
    mistake: 'does in cp what ap should do, and vice versa',
    file: COORDINATOR,
    replace: [["return mode === 'cp' ?", "return mode === 'ap' ?"]],
  },
  {
    id: 'read-does-not-ask-can-serve',
    mistake: 'returns whatever it has for a read',
    ignores:
      "If there's only one owner, it's this node, but if there are several, some may not respond: ask canServe, and throw {noQuorum|_no_quorum} if it says no.",
    file: COORDINATOR,
    replace: [
      [
        `throw noQuorum(key, replies);
    return this.#best(replies.entries);`,
        `owners.includes('');
    return this.#best(replies.entries);`,
      ],
    ],
  },
  {
    id: 'read-takes-the-first',
    mistake: 'returns the first entry that arrives instead of the newest',
    file: COORDINATOR,
    replace: [['return this.#best(replies.entries);', 'return replies.entries[0];']],
  },
  {
    id: 'write-does-not-wait-for-owners',
    mistake: 'responds to a write before the owners have confirmed it',
    file: COORDINATOR,
    replace: [
      [
        'const confirmed = await this.#tellOwners(entry, replies);',
        'const confirmed = owners.length;\n    void this.#tellOwners(entry, replies);',
      ],
    ],
  },
  {
    id: 'write-asks-too-late',
    mistake: 'asks whether enough owners respond only after it has sent them the write',
    ignores:
      "If there's only one owner, it's this node, but if there are several, too few may respond: ask canServe, as in read.",
    file: COORDINATOR,
    replace: [
      [
        'throw noQuorum(key, replies);\n    const entry = this',
        "reachable.includes('');\n    const entry = this",
      ],
    ],
  },
  {
    id: 'write-does-not-count',
    mistake: "doesn't check how many owners have confirmed a write",
    ignores:
      '#tellOwners returns how many confirmed the write: ask canServe again, and throw {unconfirmed|_unconfirmed} if it says no.',
    file: COORDINATOR,
    replace: [
      [
        'if (!canServe(confirmed, owners.length, this.#settings.mode)) throw unconfirmed(key, confirmed, owners);',
        'if (confirmed < 0) throw unconfirmed(key, confirmed, owners);',
      ],
    ],
  },
  {
    id: 'unconfirmed-is-refused',
    mistake: 'returns 503 even though an owner already got the write',
    file: COORDINATOR,
    replace: [['throw unconfirmed(key, confirmed, owners);', 'throw noQuorum(key, replies);']],
  },
  {
    id: 'version-not-above-all',
    mistake: 'counts versions from its own copy alone',
    file: COORDINATOR,
    replace: [
      [
        'const version = 1 + Math.max(0, ...known.map((entry) => entry.version));',
        'const version = 1 + (mine?.version ?? 0);',
      ],
    ],
  },
  {
    id: 'merge-takes-the-other',
    mistake: 'keeps whatever arrives last',
    ignores:
      'Return one of the two: the same one on every node, even if some nodes pass a and b in the opposite order.',
    file: MERGE,
    replace: [[MERGE_BODY, `  return b;`]],
  },
  {
    id: 'merge-keeps-its-own',
    mistake: 'keeps what it has if the timestamps are equal',
    file: MERGE,
    replace: [[MERGE_BODY, `  return a.timestamp >= b.timestamp ? a : b;`]],
  },
  {
    id: 'merge-earlier-wins',
    mistake: 'keeps the write with the smaller timestamp',
    file: MERGE,
    replace: [['return a.timestamp > b.timestamp ? a : b;', 'return a.timestamp < b.timestamp ? a : b;']],
  },
  {
    id: 'merge-by-version',
    mistake: 'merges by version instead of timestamp',
    file: MERGE,
    replace: [
      [
        'if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp ? a : b;',
        'if (a.version !== b.version) return a.version > b.version ? a : b;',
      ],
    ],
  },
  {
    id: 'merge-by-writer',
    mistake: 'keeps the write of the larger node id, whatever the timestamps',
    file: MERGE,
    replace: [['  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp ? a : b;\n', '']],
  },
  {
    id: 'conflicts-forgotten',
    mistake: 'silently drops the write that lost',
    chapter: 'data-store/05-cap-theorem.md#last-write-wins',
    file: REPLICA,
    replace: [
      [
        "if (mine !== undefined && this.#mode === 'ap') this.#noteLoss(mine, entry, kept);",
        'if (mine === entry) this.#noteLoss(mine, entry, kept);',
      ],
    ],
  },
  {
    id: 'hash-of-latin-letters',
    mistake: 'hashes one byte per character',
    file: RING,
    replace: [["createHash('sha256').update(text)", "createHash('sha256').update(text, 'latin1')"]],
  },
  {
    id: 'serves-foreign-keys',
    mistake: "serves every key itself, even if it doesn't own it",
    chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
    file: CLIENT_API,
    replace: [['if (core.serves(key)) return answer();', 'if (key !== "") return answer();']],
  },
  {
    id: 'takes-any-value',
    mistake: "doesn't check whether a write has a value",
    chapter: 'promises/store.md#keys',
    file: CLIENT_API,
    replace: [
      ['const value = parseValue(request.body);', 'const value = (request.body as any)?.value ?? null;'],
    ],
  },
  {
    id: 'version-always-one',
    mistake: 'gives every write version 1',
    file: COORDINATOR,
    replace: [
      ['const version = 1 + Math.max(0, ...known.map((entry) => entry.version));', 'const version = 1;'],
    ],
  },
  {
    id: 'delete-writes-null',
    mistake: 'deletes a key by writing null',
    chapter: 'promises/store.md#client-api',
    file: CLIENT_API,
    replace: [
      ['core.write(key, { value: null, deleted: true })', 'core.write(key, { value: null, deleted: false })'],
    ],
  },
  {
    id: 'owner-does-not-sync',
    mistake: "confirms a write before it's on disk",
    chapter: 'data-store/05-cap-theorem.md#refuse',
    file: COORDINATOR,
    replace: [
      [
        '    this.#replica.store(entry);\n    await this.#replica.sync();\n    return {};',
        '    this.#replica.store(entry);\n    return {};',
      ],
      [
        '    this.#replica.store(entry);\n    await this.#replica.sync();\n    const message',
        '    this.#replica.store(entry);\n    const message',
      ],
    ],
  },
  {
    id: 'forgets-the-skew',
    mistake: "takes timestamps from its own clock instead of the node's",
    chapter: 'data-store/05-cap-theorem.md#last-write-wins',
    file: NODE,
    replace: [
      [
        'Math.max(wallClock(this.#config), this.#lastTimestamp + 1)',
        'Math.max(Date.now(), this.#lastTimestamp + 1)',
      ],
    ],
  },
  {
    id: 'never-stops-comparing',
    mistake: 'when it stops, waits for a loop that was never told to end',
    chapter: 'promises/every-node.md#stopping',
    file: NODE,
    replace: [
      ['    this.#reconciler?.stop();\n', ''],
      ['Promise.race([this.#reconciling, grace])', 'this.#reconciling, grace'],
    ],
  },
  {
    id: 'latest-time-wins-in-cp',
    mistake: 'in cp, reads the entry with the latest timestamp instead of the highest version',
    file: COORDINATOR,
    replace: [
      [
        '    return this.#best(replies.entries);\n',
        '    return replies.entries.toSorted((a, b) => b.timestamp - a.timestamp)[0];\n',
      ],
    ],
  },
  {
    id: 'deleted-has-no-version',
    mistake: "reads a deleted key as if it had never existed, so the 404 doesn't have its version",
    file: COORDINATOR,
    replace: [
      [
        '    return this.#best(replies.entries);\n',
        '    const best = this.#best(replies.entries);\n    return best?.deleted ? undefined : best;\n',
      ],
    ],
  },
  {
    id: 'majority-of-the-reachable',
    mistake: 'confirms a write with a majority of the owners that responded, instead of all owners',
    file: COORDINATOR,
    replace: [['if (!canServe(confirmed, owners.length,', 'if (!canServe(confirmed, reachable.length,']],
  },
  {
    id: 'merge-by-locale',
    mistake:
      'compares the writers as a dictionary does, so B comes after a, and nodes in Python choose the other entry',
    file: 'store/partitioned/merge.ts',
    replace: [
      [
        '  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp ? a : b;\n  return a.writer > b.writer ? a : b;',
        '  if (a.timestamp !== b.timestamp) return a.timestamp > b.timestamp ? a : b;\n  return a.writer.localeCompare(b.writer) > 0 ? a : b;',
      ],
    ],
  },
  {
    id: 'owners-of-normalized-key',
    mistake: 'normalizes a key before it hashes it, so an é in two characters leads to the wrong owner',
    file: RING,
    replace: [['const place = hash32(key);', 'const place = hash32(key.normalize());']],
  },
  {
    id: 'ring-compares-every-point',
    mistake:
      'sorts all points whenever it adds one, which takes far too long with 10,000 points for each node',
    file: RING,
    replace: [['points.push(', 'points.sort((a, b) => a.hash - b.hash).push(']],
  },
  {
    id: 'unconfirmed-tries-again',
    mistake: 'tries an unconfirmed write again, and returns 503 if no owner responds anymore',
    file: COORDINATOR,
    replace: [
      ['write(key: string, change: Change)', 'write(key: string, change: Change, retries = 1)'],
      [
        'throw unconfirmed(key, confirmed, owners);',
        '{\n      if (retries > 0) return this.write(key, change, 0);\n      throw unconfirmed(key, confirmed, owners);\n    }',
      ],
    ],
  },
  {
    id: 'read-writes-back',
    mistake: 'writes what it has read back to the owners, so nobody can read while the ring is changing',
    file: COORDINATOR,
    replace: [
      [
        '    return this.#best(replies.entries);\n',
        '    const best = this.#best(replies.entries);\n    if (best) await this.#tellOwners(best, replies);\n    return best;\n',
      ],
    ],
  },
  {
    id: 'merge-allows-for-clock-errors',
    mistake: 'ignores small differences between the timestamps of concurrent writes',
    file: MERGE,
    replace: [
      [
        MERGE_BODY,
        `  const concurrent = !knows(a, b) && !knows(b, a);
  const toleranceMs = concurrent ? 100 : 0;
  if (Math.abs(a.timestamp - b.timestamp) > toleranceMs) return a.timestamp > b.timestamp ? a : b;
  return a.writer > b.writer ? a : b;`,
      ],
    ],
  },
  {
    id: 'forwards-again',
    mistake: 'sends a request to the owner a second time if there was no response',
    chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
    file: 'shared/forwarder.ts',
    replace: [
      [
        "return await exchange(url, request, { 'x-forwarded-by': from, ...about }, this.timeoutMs);",
        "const send = () => exchange(url, request, { 'x-forwarded-by': from, ...about }, this.timeoutMs);\n      return await send().catch(send);",
      ],
    ],
  },
  {
    id: 'same-version-twice',
    mistake:
      'chooses the next version only from what the owners said, although it has stored another write since then',
    chapter: 'promises/store.md#client-api',
    file: COORDINATOR,
    replace: [['mine === undefined ? entries : [...entries, mine]', 'entries']],
  },
  {
    id: 'delete-twice-is-free',
    mistake: "doesn't write a deletion if the key looks deleted, although perhaps only one owner knows that",
    file: COORDINATOR,
    replace: [
      [
        '    const entry = this.#nextEntry(key, change, replies);\n',
        '    const best = this.#best(replies.entries);\n    if (change.deleted && best?.deleted) return best;\n    const entry = this.#nextEntry(key, change, replies);\n',
      ],
    ],
  },
  {
    id: 'quorum-of-the-setting',
    mistake: 'needs more than half of REPLICAS, even if there are fewer nodes than that',
    file: COORDINATOR,
    replace: [
      [
        `    const { reachable, owners } = replies;
    if (!canServe(reachable.length, owners.length, this.#settings.mode)) throw noQuorum(key, replies);
    return this.#best(replies.entries);`,
        `    const { mode, replicas } = this.#settings;
    if (!canServe(replies.reachable.length, replicas, mode)) throw noQuorum(key, replies);
    return this.#best(replies.entries);`,
      ],
      [
        `    const { reachable, owners } = replies;
    if (!canServe(reachable.length, owners.length, this.#settings.mode)) throw noQuorum(key, replies);
    const entry = this.#nextEntry(key, change, replies);
    const confirmed = await this.#tellOwners(entry, replies);`,
        `    const { owners } = replies;
    const { mode, replicas } = this.#settings;
    if (!canServe(replies.reachable.length, replicas, mode)) throw noQuorum(key, replies);
    const entry = this.#nextEntry(key, change, replies);
    const confirmed = await this.#tellOwners(entry, replies);`,
      ],
      [
        'if (!canServe(confirmed, owners.length, this.#settings.mode)) throw unconfirmed',
        'if (!canServe(confirmed, replicas, mode)) throw unconfirmed',
      ],
    ],
  },
  {
    id: 'ap-copies-in-the-background',
    mistake:
      'in ap, responds as soon as it has the write on its own disk, and tells the other owners in the background',
    file: COORDINATOR,
    replace: [
      [
        `    const confirmed = await this.#tellOwners(entry, replies);
`,
        `    if (this.#settings.mode === 'ap') {
      // One owner is enough, and this node is one. The client doesn't have to wait for the others.
      this.#requireSettledRing();
      this.#replica.store(entry);
      await this.#replica.sync();
      this.#tellOwners(entry, replies).catch(() => {});
      return entry;
    }
    const confirmed = await this.#tellOwners(entry, replies);
`,
      ],
    ],
  },
  {
    id: 'undo-after-504',
    mistake: 'undoes an unconfirmed write by writing the old value again, as a new write',
    file: COORDINATOR,
    replace: [
      [
        'throw unconfirmed(key, confirmed, owners);',
        `{
      const before = this.#best(replies.entries);
      this.#replica.store(this.#nextEntry(key, before ?? { value: null, deleted: true }, replies));
      throw unconfirmed(key, confirmed, owners);
    }`,
      ],
    ],
  },
  {
    id: 'keeps-a-refused-write',
    mistake: 'refuses a write, but stores it on its own disk to try again later',
    file: COORDINATOR,
    replace: [
      [
        `throw noQuorum(key, replies);
    const entry`,
        `{
      this.#replica.store(this.#nextEntry(key, change, replies));
      throw noQuorum(key, replies);
    }
    const entry`,
      ],
    ],
  },
  {
    id: 'owners-of-trimmed-key',
    mistake: 'removes spaces at the ends of a key before it hashes it',
    file: RING,
    replace: [['const place = hash32(key);', 'const place = hash32(key.trim());']],
  },
  {
    id: 'tombstone-dropped-once-all-have-it',
    mistake:
      'Forgets a deleted key once all owners know about it. But the next write needs its version, and the other owners may be cut off by then.',
    file: 'store/partitioned/coordinator.ts',
    replace: [
      [
        '    if (!canServe(confirmed, owners.length, this.#settings.mode)) throw unconfirmed(key, confirmed, owners);\n',
        "    if (!canServe(confirmed, owners.length, this.#settings.mode)) throw unconfirmed(key, confirmed, owners);\n    // Every owner has deleted it, so none can bring it back, and there's no reason to keep the entry here.\n    if (change.deleted && owners.length > 1 && confirmed === owners.length) this.#replica.drop(key);\n",
      ],
    ],
  },
  {
    id: 'sloppy-quorum',
    mistake:
      'If an owner is silent, gives the entry to another node for now, and counts that as a confirmation. But nobody asks that node when they read.',
    file: 'store/partitioned/coordinator.ts',
    replace: [
      [
        '    const confirmed = await this.#tellOwners(entry, replies);\n',
        "    let confirmed = await this.#tellOwners(entry, replies);\n    // If an owner has gone silent, another node keeps the entry for it, and hands it over later.\n    const copy = { type: 'copy', data: { entries: [entry] } };\n    for (const node of this.#network.peers) {\n      if (canServe(confirmed, owners.length, this.#settings.mode)) break;\n      if (owners.includes(node)) continue;\n      const sent = this.#network.send(node, copy, this.#settings.replicaTimeoutMs);\n      confirmed += await sent.then(\n        () => 1,\n        () => 0,\n      );\n    }\n",
      ],
    ],
  },
  {
    id: 'loses-its-tombstones',
    mistake:
      "doesn't load deleted keys when it starts, so an owner that missed the deletion brings the key back",
    chapter: 'data-store/05-cap-theorem.md#refuse',
    file: 'store/partitioned/journal.ts',
    replace: [
      [
        "    if ('entry' in record) remembered",
        "    if ('entry' in record && record.entry.deleted) remembered.entries.delete(record.entry.key);\n    else if ('entry' in record) remembered",
      ],
    ],
  },
  {
    id: 'dead-owner-is-an-error',
    mistake: 'goes on without an owner that is silent, but not without one that refuses the connection',
    chapter: 'data-store/05-cap-theorem.md#refuse',
    file: 'store/partitioned/node.ts',
    replace: [
      [
        'await this.#client.post(to, path, message.data, timeoutMs);',
        "await this.#client.post(to, path, message.data, timeoutMs).catch((error) => {\n      throw error.message.startsWith('no response') ? error : new Error(error.message);\n    });",
      ],
    ],
  },
  {
    id: 'failed-copy-counts-as-done',
    mistake: "finishes the first round of a ring change even if a new owner didn't get its keys",
    chapter: 'promises/store.md#handing-over',
    file: 'store/partitioned/ring-change.ts',
    replace: [['if (!(error instanceof NoAnswer)) throw error;', 'if (error instanceof NoAnswer) return;']],
  },
  {
    id: 'walk-ends-at-the-last-point',
    mistake: 'stops looking for more owners at the last point of the ring',
    file: 'store/partitioned/ring.ts',
    replace: [['[...ring.slice(start), ...ring.slice(0, start)]', 'ring.slice(start)']],
  },
  {
    id: 'every-owner-has-to-confirm',
    mistake: 'fails a write unless all owners confirm it',
    file: 'store/partitioned/coordinator.ts',
    replace: [['!canServe(confirmed, owners.length, this.#settings.mode)', 'confirmed < owners.length']],
  },
];

export const python: Mutant[] = [
  {
    id: 'walk-gives-up-early',
    mistake: 'looks at only four points for each replica',
    file: 'store/partitioned/ring.py',
    replace: [['*ring[:start]]:', '*ring[:start]][: 4 * replicas]:']],
  },
  {
    id: 'ring-not-sorted',
    mistake: 'leaves the points in the order in which it created them',
    file: 'store/partitioned/ring.py',
    replace: [['return sorted(points, key=lambda point: point.hash)', 'return points']],
  },
  {
    id: 'ring-does-not-wrap',
    mistake: 'walks past the end of the list',
    file: 'store/partitioned/ring.py',
    replace: [
      [
        'start = next((i for i, point in enumerate(ring) if point.hash >= place), 0)',
        'start = next(i for i, point in enumerate(ring) if point.hash >= place)',
      ],
    ],
  },
  {
    id: 'own-hash',
    mistake: "uses Python's own hash, which differs between processes",
    file: 'store/partitioned/ring.py',
    replace: [['return int(hashlib.sha256(text.encode()).hexdigest()[:8], 16)', 'return hash(text) % 2**32']],
  },
  {
    id: 'owners-repeat',
    mistake: 'takes the next points, even if they belong to the same node',
    file: 'store/partitioned/ring.py',
    replace: [
      [
        `        if point.node not in owners:
            owners.append(point.node)`,
        '        owners.append(point.node)',
      ],
    ],
  },
  {
    id: 'cp-needs-all',
    mistake: 'in cp, needs every owner',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        'return reachable > owners / 2 if mode == "cp" else reachable > 0',
        'return reachable == owners if mode == "cp" else reachable > 0',
      ],
    ],
  },
  {
    id: 'cp-half-is-enough',
    mistake: 'divides with //, and treats half of the owners as a majority',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        'return reachable > owners / 2 if mode == "cp" else reachable > 0',
        'return reachable >= (owners + 1) // 2 if mode == "cp" else reachable > 0',
      ],
    ],
  },
  {
    id: 'cp-always-serves',
    mistake: 'in cp, serves requests as soon as one owner responds',
    file: 'store/partitioned/coordinator.py',
    replace: [['return reachable > owners / 2 if mode == "cp" else reachable > 0', 'return reachable > 0']],
  },
  {
    id: 'ap-needs-majority',
    mistake: 'in ap, refuses without a majority, too',
    file: 'store/partitioned/coordinator.py',
    replace: [
      ['return reachable > owners / 2 if mode == "cp" else reachable > 0', 'return reachable > owners / 2'],
    ],
  },
  {
    id: 'write-does-not-count',
    mistake: "doesn't check how many owners have confirmed a write",
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        `        if not can_serve(confirmed, len(owners), self._settings.mode):
            raise _unconfirmed(key, confirmed, owners)
`,
        '',
      ],
    ],
  },
  {
    id: 'write-asks-too-late',
    mistake: 'asks whether enough owners respond only after it has sent them the write',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '        if not can_serve(len(replies.reachable), len(owners), self._settings.mode):\n            raise _no_quorum(key, replies)\n',
        '',
      ],
    ],
  },
  {
    id: 'unconfirmed-is-refused',
    mistake: 'returns 503 even though an owner already got the write',
    file: 'store/partitioned/coordinator.py',
    replace: [['raise _unconfirmed(key, confirmed, owners)', 'raise _no_quorum(key, replies)']],
  },
  {
    id: 'merge-takes-the-other',
    mistake: 'keeps whatever arrives last',
    file: 'store/partitioned/merge.py',
    replace: [[MERGE_BODY_PY, '    return b\n']],
  },
  {
    id: 'merge-keeps-its-own',
    mistake: 'keeps what it has if the timestamps are equal',
    file: 'store/partitioned/merge.py',
    replace: [[MERGE_BODY_PY, '    return a if a.timestamp >= b.timestamp else b\n']],
  },
  {
    id: 'merge-by-writer',
    mistake: 'keeps the write of the larger node id, whatever the timestamps',
    file: 'store/partitioned/merge.py',
    replace: [[MERGE_BODY_PY, '    return a if a.writer > b.writer else b\n']],
  },
  {
    id: 'latest-time-wins-in-cp',
    mistake: 'in cp, reads the entry with the latest timestamp instead of the highest version',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        'return self._best(replies.entries)',
        'return max(replies.entries, key=lambda entry: entry.timestamp, default=None)',
      ],
    ],
  },
  {
    id: 'deleted-has-no-version',
    mistake: "reads a deleted key as if it had never existed, so the 404 doesn't have its version",
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '        return self._best(replies.entries)',
        '        best = self._best(replies.entries)\n        return None if best is None or best.deleted else best',
      ],
    ],
  },
  {
    id: 'majority-of-the-reachable',
    mistake: 'confirms a write with a majority of the owners that responded, instead of all owners',
    file: 'store/partitioned/coordinator.py',
    replace: [['can_serve(confirmed, len(owners),', 'can_serve(confirmed, len(replies.reachable),']],
  },
  {
    id: 'owners-of-normalized-key',
    mistake: 'normalizes a key before it hashes it, so an é in two characters leads to the wrong owner',
    file: 'store/partitioned/ring.py',
    replace: [
      ['import hashlib\n', 'import hashlib\nimport unicodedata\n'],
      ['place = hash32(key)', 'place = hash32(unicodedata.normalize("NFC", key))'],
    ],
  },
  {
    id: 'ring-compares-every-point',
    mistake:
      'looks for an equal point whenever it adds one, which takes far too long with 10,000 points for each node',
    file: 'store/partitioned/ring.py',
    replace: [
      [
        '    points = [Point(hash32(f"{node}#{i}"), node) for node in nodes for i in range(vnodes)]\n',
        `    points: list[Point] = []
    for point in (Point(hash32(f"{node}#{i}"), node) for node in nodes for i in range(vnodes)):
        if point not in points:
            points.append(point)
`,
      ],
    ],
  },
  {
    id: 'unconfirmed-tries-again',
    mistake: 'tries an unconfirmed write again, and returns 503 if no owner responds anymore',
    file: 'store/partitioned/coordinator.py',
    replace: [
      ['write(self, key: str, change: Change)', 'write(self, key: str, change: Change, retries: int = 1)'],
      [
        '            raise _unconfirmed(key, confirmed, owners)\n',
        '            if retries > 0:\n                return await self.write(key, change, 0)\n            raise _unconfirmed(key, confirmed, owners)\n',
      ],
    ],
  },
  {
    id: 'read-writes-back',
    mistake: 'writes what it has read back to the owners, so nobody can read while the ring is changing',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '        return self._best(replies.entries)',
        '        best = self._best(replies.entries)\n        if best:\n            await self._tell_owners(best, replies)\n        return best',
      ],
    ],
  },
  {
    id: 'merge-allows-for-clock-errors',
    mistake: 'ignores small differences between the timestamps of concurrent writes',
    file: 'store/partitioned/merge.py',
    replace: [
      [
        MERGE_BODY_PY,
        `    concurrent = not knows(a, b) and not knows(b, a)
    if abs(a.timestamp - b.timestamp) > (100 if concurrent else 0):
        return a if a.timestamp > b.timestamp else b
    return a if a.writer > b.writer else b
`,
      ],
    ],
  },
  {
    id: 'forwards-again',
    mistake: 'sends a request to the owner a second time if there was no response',
    chapter: 'data-store/04-data-partitioning.md#any-node-will-do',
    file: 'shared/forwarder.py',
    replace: [
      [
        '            return await _exchange(self._config.peers[to], request, headers, self.timeout_ms)',
        `            try:
                return await _exchange(self._config.peers[to], request, headers, self.timeout_ms)
            except TimeoutError:
                return await _exchange(self._config.peers[to], request, headers, self.timeout_ms)`,
      ],
    ],
  },
  {
    id: 'same-version-twice',
    mistake:
      'chooses the next version only from what the owners said, although it has stored another write since then',
    chapter: 'promises/store.md#client-api',
    file: 'store/partitioned/coordinator.py',
    replace: [['replies.entries if mine is None else [*replies.entries, mine]', 'replies.entries']],
  },
  {
    id: 'delete-twice-is-free',
    mistake: "doesn't write a deletion if the key looks deleted, although perhaps only one owner knows that",
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '        entry = self._next_entry(key, change, replies)\n',
        `        best = self._best(replies.entries)
        if change.deleted and best and best.deleted:
            return best
        entry = self._next_entry(key, change, replies)
`,
      ],
    ],
  },
  {
    id: 'quorum-of-the-setting',
    mistake: 'needs more than half of REPLICAS, even if there are fewer nodes than that',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '        if not can_serve(len(replies.reachable), len(replies.owners), self._settings.mode):',
        '        if not can_serve(len(replies.reachable), self._settings.replicas, self._settings.mode):',
      ],
      [
        '        if not can_serve(len(replies.reachable), len(owners), self._settings.mode):',
        '        if not can_serve(len(replies.reachable), self._settings.replicas, self._settings.mode):',
      ],
      ['can_serve(confirmed, len(owners),', 'can_serve(confirmed, self._settings.replicas,'],
    ],
  },
  {
    id: 'ap-copies-in-the-background',
    mistake:
      'in ap, responds as soon as it has the write on its own disk, and tells the other owners in the background',
    file: 'store/partitioned/coordinator.py',
    replace: [
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
      [
        `        confirmed = await self._tell_owners(entry, replies)
`,
        `        if self._settings.mode == "ap":
            self._require_settled_ring()
            self._replica.store(entry)
            await self._replica.sync()
            self._telling = asyncio.ensure_future(self._tell_owners(entry, replies))
            return entry
        confirmed = await self._tell_owners(entry, replies)
`,
      ],
    ],
  },
  {
    id: 'undo-after-504',
    mistake: 'undoes an unconfirmed write by writing the old value again, as a new write',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        `            raise _unconfirmed(key, confirmed, owners)
`,
        `            # Put the old value back, so that nobody reads one that was never confirmed.
            before = self._best(replies.entries)
            undo = Change(before.value, before.deleted) if before else Change(None, deleted=True)
            self._replica.store(self._next_entry(key, undo, replies))
            await self._replica.sync()
            raise _unconfirmed(key, confirmed, owners)
`,
      ],
    ],
  },
  {
    id: 'keeps-a-refused-write',
    mistake: 'refuses a write, but stores it on its own disk to try again later',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        `        if not can_serve(len(replies.reachable), len(owners), self._settings.mode):
`,
        `        if not can_serve(len(replies.reachable), len(owners), self._settings.mode):
            self._replica.store(self._next_entry(key, change, replies))
`,
      ],
    ],
  },
  {
    id: 'owners-of-trimmed-key',
    mistake: 'removes spaces at the ends of a key before it hashes it',
    file: 'store/partitioned/ring.py',
    replace: [['place = hash32(key)', 'place = hash32(key.strip())']],
  },
  {
    id: 'distrusts-the-future',
    mistake: 'lets a write lose if its timestamp is in the future, which depends on when it looks',
    file: 'store/partitioned/merge.py',
    replace: [
      [
        'from dataclasses import dataclass, replace\n',
        'import time\nfrom dataclasses import dataclass, replace\n',
      ],
      [
        '    if a.timestamp != b.timestamp:\n        return a if a.timestamp > b.timestamp else b\n',
        "    # A write can't come from the future. If it does, that node's clock is wrong.\n    latest = time.time() * 1000 + 1000\n    if (a.timestamp > latest) != (b.timestamp > latest):\n        return b if a.timestamp > latest else a\n    if a.timestamp != b.timestamp:\n        return a if a.timestamp > b.timestamp else b\n",
      ],
    ],
  },
  {
    id: 'hash-tags',
    mistake:
      "Hashes only the part of a key that's in braces, so that related keys stay together. But the other nodes look for these keys elsewhere.",
    file: 'store/partitioned/ring.py',
    replace: [
      ['import hashlib\n', 'import hashlib\nimport re\n'],
      [
        '    place = hash32(key)\n',
        '    # Keys that belong together stay together: only the part in braces counts, as in {user7}.name and {user7}.cart.\n    tag = re.search(r"{(.+?)}", key)\n    place = hash32(tag[1] if tag else key)\n',
      ],
    ],
  },
  {
    id: '504-while-the-ring-changes',
    mistake:
      'Turns every error into a 504 as soon as it tells the owners. But if the ring is changing, nothing has happened yet, and the client should hear that.',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '        confirmed = await self._tell_owners(entry, replies)\n',
        '        try:\n            confirmed = await self._tell_owners(entry, replies)\n        except HttpError:\n            # Whatever went wrong, an owner may already have it.\n            confirmed = 0\n',
      ],
    ],
  },
  {
    id: '504-if-another-write-won',
    mistake:
      'Checks whether its entry is still there before it confirms a write. If another write has won in the meantime, the client gets a 504, although all owners had it.',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '            raise _unconfirmed(key, confirmed, owners)\n',
        "            raise _unconfirmed(key, confirmed, owners)\n        # I can't say yes to something that's no longer there.\n        if self._replica.get(key) != entry:\n            raise _unconfirmed(key, confirmed, owners)\n",
      ],
    ],
  },
  {
    id: 'read-adds-unsynced-copy',
    mistake:
      "Looks at this node's own copy again before it responds to a read. But that one may not be on disk yet, and a crash can undo it.",
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '            raise _no_quorum(key, replies)\n        return self._best(replies.entries)\n',
        '            raise _no_quorum(key, replies)\n        # This node may have received another write since it asked the owners.\n        mine = self._replica.get(key)\n        return self._best(replies.entries if mine is None else [*replies.entries, mine])\n',
      ],
    ],
  },
  {
    id: 'ring-closed-in-place',
    mistake:
      "Adds the first point to the end of the ring again, so that there's always a next one. But the list belongs to the caller, and so does every point in it.",
    file: 'store/partitioned/ring.py',
    replace: [
      [
        '    # After the last point, the ring starts over.\n    start = next((i for i, point in enumerate(ring) if point.hash >= place), 0)\n',
        '    # After the last point, the ring starts over. So the first point comes again at the end, one turn later.\n    if ring[-1].hash < 2**32:\n        ring.append(Point(ring[0].hash + 2**32, ring[0].node))\n    start = next(i for i, point in enumerate(ring) if point.hash >= place)\n',
      ],
    ],
  },
  {
    id: 'same-value-isnt-written',
    mistake: 'writes nothing if the key already has this value',
    file: 'store/partitioned/coordinator.py',
    replace: [
      [
        '        entry = self._next_entry(key, change, replies)\n',
        '        best = self._best(replies.entries)\n        if best is not None and not best.deleted and not change.deleted and best.value == change.value:\n            return best\n        entry = self._next_entry(key, change, replies)\n',
      ],
    ],
  },
  {
    id: 'loses-its-tombstones',
    mistake:
      "doesn't load deleted keys when it starts, so an owner that missed the deletion brings the key back",
    chapter: 'data-store/05-cap-theorem.md#refuse',
    file: 'store/partitioned/journal.py',
    replace: [
      [
        '            case {"entry": entry}:\n',
        '            case {"entry": {"deleted": True, "key": key}}:\n                remembered.entries.pop(key, None)\n            case {"entry": entry}:\n',
      ],
    ],
  },
  {
    id: 'dead-owner-is-an-error',
    mistake: 'goes on without an owner that is silent, but not without one that refuses the connection',
    chapter: 'data-store/05-cap-theorem.md#refuse',
    file: 'shared/rpc_client.py',
    replace: [
      ['    except aiohttp.ClientError as error:\n        raise NoAnswer(str(error)) from error\n', ''],
    ],
  },
  {
    id: 'failed-copy-counts-as-done',
    mistake: "finishes the first round of a ring change even if a new owner didn't get its keys",
    chapter: 'promises/store.md#handing-over',
    file: 'store/partitioned/ring_change.py',
    replace: [['raise unavailable(f"{owner} didn\'t accept the keys that it would own.") from None', 'pass']],
  },
  {
    id: 'returns-what-sort-returns',
    mistake: 'returns the result of `sort`, which is None',
    file: 'store/partitioned/ring.py',
    replace: [['return sorted(points, key=', 'return points.sort(key=']],
  },
];
