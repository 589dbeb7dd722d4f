import type { Answer } from '../alteration.ts';

const MARKERS = 'chat/read-markers.ts';
const API = 'chat/marker-api.ts';
const SERVER = 'chat/server.ts';
const TIMER = 'this.#every(this.#settings.subscribeMs, () => gossip(markers, context.servers, name));';
const MERGE = 'markers.merge([marker]);';
const SYNC = '    await this.#storage.sync();\n';

/** Runs this in the server after each client's marker. */
const afterEachPut = (code: string) => ({
  file: API,
  replace: [[MERGE, `${MERGE} await markers.onPut?.(marker);`]] as const,
  elsewhere: {
    [SERVER]: [[TIMER, `markers.onPut = async (marker) => { ${code} };`]] as const,
  },
});

export const typescript: Answer[] = [
  {
    id: 'last-one-wins',
    mistake: 'replaces a marker with whichever arrives last',
    file: MARKERS,
    replace: [['upTo <= (users.get(userId) ?? -1)', 'upTo === users.get(userId)']],
  },
  {
    id: 'sends-once',
    mistake: 'tells the other servers once, and never again',
    ...afterEachPut('void gossip(markers, context.servers, name);'),
  },
  {
    id: 'waits-for-the-others',
    mistake: "fails a client's request if another server doesn't respond",
    ...afterEachPut('await context.servers.tellMarkers(name, [marker]);'),
  },
  {
    id: 'retries-from-memory',
    mistake: 'keeps what it still has to send only in memory',
    ...afterEachPut(
      `const send = () => context.servers.tellMarkers(name, [marker]).catch(() => setTimeout(send, 500)); send();`,
    ),
  },
  {
    id: 'only-in-memory',
    mistake: 'relies on the other servers after a restart',
    file: MARKERS,
    replace: [['this.#storage.append(marker)', 'continue']],
  },
  {
    id: 'reads-skip-the-disk',
    mistake: "shows a marker that isn't on disk yet",
    file: MARKERS,
    replace: [[SYNC, '    const written = this.#storage.sync();\n    if (arguments[1]) await written;\n']],
    elsewhere: { [API]: [['inRoom(marker.roomId)', 'inRoom(marker.roomId, true)']] },
  },
  {
    id: 'reads-after-the-wait',
    mistake: 'shows a marker that arrived while it waited for the disk',
    file: MARKERS,
    replace: [['return copy;', 'return arguments[1] ? copy : new Map(this.#rooms.get(roomId));']],
    elsewhere: { [API]: [['inRoom(marker.roomId)', 'inRoom(marker.roomId, true)']] },
  },
  {
    id: 'pulls',
    style: 'asks the other servers for their markers, as often as it sends heartbeats',
    file: API,
    replace: [
      ['body: {} }', 'body: markers.all() }'],
      [
        'if (all.length > 0) await servers.tellMarkers(to, all);',
        'markers.merge(await servers.tellMarkers(to, []));',
      ],
    ],
    elsewhere: {
      'chat/servers.ts': [["await this.#call(to, '/_markers'", "return this.#call(to, '/_markers'"]],
      [SERVER]: [['#settings.subscribeMs', '#settings.heartbeatMs']],
    },
  },
  {
    id: 'sends-only-news',
    style: 'remembers what each server has confirmed, which that one has on disk first',
    file: API,
    replace: [
      ['const receive = ({', 'const receive = async ({'],
      ['return { status: 200, body: {} };', "await markers.inRoom(''); return { status: 200, body: {} };"],
      [
        'const all = markers.all();',
        'const all = markers.all().filter((each) => !confirmed.has(keyOf(to, each)));',
      ],
      [
        'servers.tellMarkers(to, all);',
        'servers.tellMarkers(to, all); for (const each of all) confirmed.add(keyOf(to, each));',
      ],
      [
        'function parseMarker',
        'const confirmed = new Set(); const keyOf = (...parts) => JSON.stringify(parts);\nfunction parseMarker',
      ],
    ],
  },
];

export const python: Answer[] = [
  {
    id: 'one-marker-for-all-rooms',
    mistake: 'keeps one number for each user',
    file: 'chat/read_markers.py',
    replace: [
      ['self._rooms.get(room_id, {})', 'next(iter(self._rooms.values()), {})'],
      ['setdefault(marker.room_id, {})', 'setdefault(next(iter(self._rooms), marker.room_id), {})'],
    ],
  },
  {
    id: 'never-syncs',
    mistake: "doesn't wait for the disk",
    file: 'chat/read_markers.py',
    replace: [['        await self._storage.sync()\n', '']],
  },
];
