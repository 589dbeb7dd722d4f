import type { Hints } from '../../../src/verify/authoring.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

const SENDS_AGAIN: Hints = [
  "The first message with the entry got lost. What does the leader's next heartbeat carry?",
  'The shell never repeats a request. Move past an entry only when the follower has confirmed it.',
];

export const check = stageCheck({
  id: 'sends-its-entry',
  property: 'A new leader writes an entry of its own, and sends it to its followers',
  services: [NODE_UNDER_TEST],
  // A leader may wait for one request to time out before it sends the next.
  settings: { ...campaigning, RPC_TIMEOUT_MS: '200' },
  timeLimits: TIME_LIMITS,
  async run(context) {
    const voters = await Voters.play(context);
    // Each follower misses the first message that has entries.
    const missed = new Set<string>();
    voters.onAppend = ({ message }) => {
      if (message.data.entries.length === 0 || missed.has(message.to))
        return { data: voters.handle(message) };
      missed.add(message.to);
      return undefined;
    };
    const wasSentEntry = (name: string) =>
      voters.appends.some(({ message: { to, data } }) => to === name && data?.entries?.[0]?.command === null);
    await voters.leads();
    await context.eventually(`${NODE_UNDER_TEST} sends all others an entry whose command is null`, () =>
      voters.names.every(wasSentEntry),
    );
    await context.eventually(
      `${NODE_UNDER_TEST} sends that entry again, until all others have it`,
      () => [...voters.logs.values()].every(({ entries }) => entries[0]?.command === null),
      { hints: SENDS_AGAIN },
    );
  },
});
