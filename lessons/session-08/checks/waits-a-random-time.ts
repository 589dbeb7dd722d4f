import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { withElections } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

const MIN_MS = 80;
const MAX_MS = 600;
const ROUNDS = 8;
const MAX_ROUNDS = 16;
/** Of eight random waits between 80 and 600 ms, the shortest and the longest are this far apart in all but one of 2,000 cases. */
const SPREAD_MS = 0.25 * (MAX_MS - MIN_MS);

export const check: Check = {
  id: 'waits-a-random-time',
  property: 'A candidate that gets no votes tries again in the next term, after a different pause each time',
  hints: [
    'An election can end without a winner. What makes the candidate start another one, and when?',
    'onElectionTimeout sets effects.resetElectionTimer, and the provided code then waits for a new random time. Without it, there is no second try.',
    'The election timer fires only once. Set `effects.resetElectionTimer` whenever an election starts.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#split-votes',
  services: [NODE_UNDER_TEST],
  settings: { ...withElections.settings, ELECTION_MIN_MS: String(MIN_MS), ELECTION_MAX_MS: String(MAX_MS) },
  async run(context: CheckContext) {
    const voters = await Voters.play(context);
    voters.fallSilent();
    const elections = new Map<number, number>();
    const waits = () => {
      for (const { message, sentAt } of voters.votes) {
        elections.set(message.term, Math.min(sentAt, elections.get(message.term) ?? sentAt));
      }
      const times = [...elections].sort(([a], [b]) => a - b).map(([, at]) => at);
      return times.slice(1).map((at, n) => at - times[n]!);
    };
    const spread = () => Math.max(...waits()) - Math.min(...waits());
    await context.eventually(
      `${NODE_UNDER_TEST}, which gets no votes, starts ${ROUNDS} more elections`,
      () => waits().length >= ROUNDS,
      {
        withinMs: 12 * ROUNDS * MAX_MS,
        seen: () => `it started ${waits().length} more`,
        about: { nodes: [NODE_UNDER_TEST] },
      },
    );
    const { state } = await voters.status();
    context.expect(state !== 'leader', {
      expected: `${NODE_UNDER_TEST}, which got no votes, doesn't lead`,
      seen: 'it says that it leads',
      about: { nodes: [NODE_UNDER_TEST] },
    });
    if (spread() < SPREAD_MS) {
      await context.eventually('more rounds', () => waits().length >= MAX_ROUNDS, {
        withinMs: 12 * MAX_ROUNDS * MAX_MS,
      });
    }
    const all = waits().map((ms) => Math.round(ms));
    context.expect(spread() >= SPREAD_MS, {
      expected: `${NODE_UNDER_TEST} waits for a random time between ${MIN_MS} and ${MAX_MS} ms before the next election`,
      seen: `it waited ${all.join(', ')} ms`,
      about: { nodes: [NODE_UNDER_TEST] },
      hints: [
        'Two candidates tied, because they started at the same moment. When does each of them try again?',
        'The provided code draws a new random time whenever the election timer restarts. Does it still do that?',
        'The shell chooses each random time. Have you changed that part of it?',
      ],
    });
    const sum = all.reduce((a, b) => a + b, 0);
    context.expect(sum + context.slackMs >= (all.length * MIN_MS) / 2, {
      expected: `${NODE_UNDER_TEST} waits for at least ${MIN_MS} ms before the next election`,
      seen: `it waited ${all.join(', ')} ms`,
      about: { nodes: [NODE_UNDER_TEST] },
    });
    context.fact(`it waited ${all.join(', ')} ms`);
  },
};
