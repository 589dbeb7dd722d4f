import type { Evidence } from '../../src/verify/authoring.ts';

/** A user that a server lists in a room. */
export interface Visitor {
  server: string;
  roomId: string;
  userId: string;
  /** When the server last heard from the user, epoch ms. */
  lastSeen: number;
}

/** Lists who is in which room, according to the servers that respond. */
export async function visitorsIn(evidence: Evidence): Promise<Visitor[]> {
  const visitors: Visitor[] = [];
  for (const { name: server, health } of evidence.nodes) {
    const rooms = health && (await evidence.read<{ roomId: string }[]>(server, '/rooms'));
    for (const { roomId } of rooms ?? []) {
      const path = `/rooms/${encodeURIComponent(roomId)}/presence`;
      const people = (await evidence.read<Visitor[]>(server, path)) ?? [];
      visitors.push(...people.map(({ userId, lastSeen }) => ({ server, roomId, userId, lastSeen })));
    }
  }
  return visitors;
}
