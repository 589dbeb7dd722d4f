import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import type { LogEntry } from '../../consensus/messages.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG } from '../../shared/position.ts';

export const check: Check = {
  id: 'finds-where-logs-part',
  property: "A leader goes back to where a follower's log agrees with its own, whatever the follower has",
  hints: [
    'The follower refuses. What does that tell the leader, and what should it try next?',
    'After a refusal, lower nextIndex by at least one, with or without conflictIndex, but never below 1. Then call sendAppendEntries again.',
    'For each follower, keep the index of the next entry to send. A refusal lowers it by at least one, with or without `conflictIndex`, but never below 1.',
  ],
  chapter: 'consensus/14-log-replication.md#repairing-a-log',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const mark = context.unique('e');
    const own = peer.entries(0, [1, 1, 4, 4, 5, 5, 5], mark);
    await peer.overrule('the first seven entries', EMPTY_LOG, () => own);
    const voters = await Voters.play(context);
    // node2 has nothing and gives no hints. node3 has many entries that no other node has, and does give hints.
    const wrong = peer.entries(2, [2, 2, 3, 3, 3, 3], `${mark}-wrong`);
    const far = voters.logs.get('node3')!;
    far.entries.push(...own.slice(0, 2), ...wrong);
    far.hints = true;
    await voters.leads();
    let log: LogEntry[] = [];
    const has = (name: string) => {
      const entries = voters.logs.get(name)!.entries;
      return entries.length >= own.length && entries.every(({ term }, n) => term === log[n]?.term);
    };
    for (const name of voters.names) {
      await context.eventually(
        `${name} gets the log of ${NODE_UNDER_TEST} from the point where the two differ`,
        async () => {
          log = await voters.log();
          return has(name);
        },
        {
          seen: () => {
            const terms = voters.logs.get(name)!.entries.map(({ term }) => term);
            return `its entries have the terms ${terms.join(' ') || '(none)'}, those of ${NODE_UNDER_TEST} ${log.map(({ term }) => term).join(' ')}`;
          },
          about: { nodes: [NODE_UNDER_TEST, name], fields: { to: name } },
        },
      );
    }
    await context.eventually(
      `${NODE_UNDER_TEST} commits once the logs are the same`,
      async () => {
        const { commitIndex } = await voters.status();
        return commitIndex > own.length;
      },
      { about: { nodes: [NODE_UNDER_TEST] } },
    );
    context.expectEqual(
      log.slice(0, own.length),
      own,
      `the start of the log of ${NODE_UNDER_TEST}, which leads and so removes nothing,`,
    );
    const messages = voters.names.map(
      (name) => `${voters.appends.filter(({ message }) => message.to === name).length} to ${name}`,
    );
    context.fact(`both logs repaired, with ${messages.join(' and ')}`);
  },
};
