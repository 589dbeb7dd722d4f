import type { Check, Trial } from '../../../src/verify/check.ts';
import { sameHistory } from '../../chat/history.ts';
import { expectOnline, presenceOf } from '../../chat/presence.ts';
import { SERVERS } from '../../chat/servers.ts';
import { brisk } from '../../chat/settings.ts';
import { expectOneTruth, Talker } from '../../chat/talker.ts';
import { Nemesis } from '../../shared/nemesis.ts';

const FAULTS = 10;
const FAULT_EVERY_MS = 600;
const PAUSE_MS = 100;

export const check: Check = {
  id: 'bad-day',
  promise:
    "Whatever happens to the servers, a room's messages have one order, nobody misses any, and the right users are online",
  hints: [
    'Several things went wrong, one after another. Which server numbered this message, and who already had it?',
    "Show or acknowledge a message only once it's on disk, recognize repeated ones by their id, and continue where each reader left off.",
  ],
  chapter: 'real-time/10-chat-system.md#when-a-server-dies',
  seeds: 1,
  stands: 'It finds bugs that no other check looks for.',
  services: SERVERS,
  settings: brisk,
  async run(trial: Trial) {
    const room = trial.unique('den');
    const talkers = [
      new Talker(trial, 'ann', room, ['chat1']),
      new Talker(trial, 'ben', room, ['chat2']),
      new Talker(trial, 'wanderer', room, SERVERS),
    ];
    const talking = Promise.all(talkers.map((talker) => talker.talk(PAUSE_MS)));
    const nemesis = new Nemesis(trial, SERVERS);
    await Promise.race([nemesis.rage(FAULTS, FAULT_EVERY_MS), talking]);
    await nemesis.end();
    for (const talker of talkers) talker.stop();
    await talking;
    const acknowledged = talkers.reduce((sum, talker) => sum + talker.acknowledged.length, 0);
    const history = await sameHistory(trial, room, acknowledged);
    await Promise.all(talkers.map((talker) => talker.upTo(history.length)));
    expectOneTruth(trial, talkers, history);
    for (const server of SERVERS) await expectAllOnline(trial, server, room, talkers);
    trial.fact(
      `${acknowledged} messages were acknowledged during ${FAULTS} faults, and each is there exactly once`,
    );
  },
};

async function expectAllOnline(
  trial: Trial,
  server: string,
  room: string,
  talkers: readonly Talker[],
): Promise<void> {
  const users = talkers.map(({ user }) => user);
  let presence: any;
  await trial.eventually(
    `${server} shows ${users.join(', ')} online in ${room}`,
    async () => {
      presence = await presenceOf(trial, server, room);
      return users.every((user) =>
        presence.some((each: any) => each?.userId === user && each.status === 'online'),
      );
    },
    { seen: () => JSON.stringify(presence), about: { nodes: [server], values: [room] } },
  );
  expectOnline(trial, presence, users, `GET /rooms/${room}/presence at ${server}`);
}
