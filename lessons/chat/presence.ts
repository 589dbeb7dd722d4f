import type { CheckContext, UncheckedJson } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { isAboutNow } from '../shared/is-about-now.ts';

/** Reads a room's presence list from this server over HTTP. */
export async function presenceOf(context: CheckContext, server: string, room: string): Promise<unknown> {
  const path = `/rooms/${encodeURIComponent(room)}/presence`;
  const response = await context.node(server).call('GET', path);
  context.expectStatus(response, 200, `GET ${path} at ${server}`);
  return response.body;
}

/**
 * Expects a presence list to show exactly these users as online, once each. Offline users don't matter.
 *
 * @param maybe users that may or may not be in it
 */
export function expectOnline(
  context: CheckContext,
  presence: unknown,
  users: readonly string[],
  what: string,
  maybe: readonly string[] = [],
): void {
  context.expect(Array.isArray(presence), { expected: `${what} is a presence list`, seen: brief(presence) });
  const there = presence.filter((each) => each?.status === 'online');
  const online: unknown[] = there.map(({ userId }) => userId);
  const certain = online.filter((user) => !maybe.includes(`${user}`)).toSorted();
  context.expect(JSON.stringify(certain) === JSON.stringify([...users].sort()), {
    expected: `${what} shows ${users.join(' and ')} online, once each, and no one else`,
    seen: brief(presence),
  });
  const undated = there.find(({ lastSeen }) => !isAboutNow(lastSeen));
  context.expect(undated === undefined, {
    expected: `in ${what}, the lastSeen of users who are online is the current time in epoch ms`,
    seen: brief(undated),
    hints: [
      'What time does lastSeen show, and in which unit?',
      'Every time in the contract is in ms since 1970. Look at where the presence list is created.',
    ],
  });
}

/** A room's entry in `GET /rooms`. The room must have members. */
export async function listedRoom(
  context: CheckContext,
  server: string,
  room: string,
): Promise<UncheckedJson> {
  const response = await context.node(server).call('GET', '/rooms');
  context.expectStatus(response, 200, `GET /rooms at ${server}`);
  const entry = Array.isArray(response.body) && response.body.find((each) => each?.roomId === room);
  context.expect(Boolean(entry), {
    expected: `GET /rooms at ${server} lists ${room}, which has members`,
    seen: brief(response.body),
    hints: [
      'The room has members. Where does the list of rooms come from?',
      'GET /rooms lists every room that has members. Look at what the code for that path returns.',
    ],
  });
  return entry;
}

/** Plays chat2, and tells chat1 that these are all of its users. */
export async function tellPresence(
  context: CheckContext,
  roomId: string,
  version: number,
  users: readonly string[],
): Promise<void> {
  const lastSeen = Math.round(Date.now() + context.proxy.clock.aheadMs);
  const presence = users.map((userId) => ({ userId, roomId, status: 'online', lastSeen }));
  const body = { server: 'chat2', version, presence };
  context.expectStatus(await context.node('chat1').call('POST', '/_presence', body), 200, 'POST /_presence');
}
