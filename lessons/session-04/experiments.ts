import type { Experiment } from '../../src/verify/authoring.ts';
import { findTwoLeaders, type Reign, reignsIn, seconds } from '../shared/reigns.ts';
import { areEqual, logsOf, sentEntries } from '../shared/sent-entries.ts';
import type { LogEntry } from '../store/cluster.ts';

export const experiments: Experiment[] = [
  {
    exercise: '6.6',
    task: 'Pause the leader for three seconds, and resume it.',
    outcome:
      'For a while, two nodes claimed to be the leader, in different terms. The old one had missed the news.',
    observe: findTwoLeaders,
  },
  {
    exercise: '6.7',
    task: 'Delay every message to and from the leader by 1500 ms.',
    outcome: 'The leader was alive the whole time and was replaced anyway. No data was lost.',
    async observe(evidence) {
      const changes = await evidence.changes();
      const reigns = reignsIn(changes);
      const slow = (await evidence.messages({ path: '/_rpc' })).filter(({ delayMs }) => delayMs > 0);
      /**
       * Whether the node's messages to all others are slow, so that the delay is on the node rather than on a
       * link.
       */
      const isSlow = (node: string) =>
        new Set(slow.flatMap(({ from, to }) => (from === node ? to : []))).size === evidence.nodes.length - 1;
      const died = ({ node, to }: Reign) =>
        changes.some((change) => change.node === node && change.at === to && change.state === 'ended');
      const at = reigns.findLastIndex(
        (reign, index) =>
          reigns[index + 1] && reigns[index + 1]!.node !== reign.node && isSlow(reign.node) && !died(reign),
      );
      const [replaced, next] = [reigns[at], reigns[at + 1]];
      if (!replaced || !next) {
        const leader = reigns.findLast(({ to }) => to === undefined)?.node ?? 'node1';
        return isSlow(leader)
          ? { missing: `${leader} still leads.`, next: 'Give the others a second to notice.' }
          : { missing: 'no slow leader was replaced.', next: `dsc chaos delay 1500ms ${leader}` };
      }
      const logs = await logsOf<LogEntry>(evidence, '/_log');
      if (logs.size < evidence.nodes.length || !areEqual(logs)) {
        return {
          missing: "the logs aren't the same yet.",
          next: 'dsc chaos heal, and look again a second later.',
        };
      }
      return {
        seen: [
          `${replaced.node} led term ${replaced.term}, and ${next.node} was elected in term ${next.term}.`,
          `All nodes have the same ${logs.get(next.node)!.length} entries in their logs.`,
        ],
      };
    },
  },
  {
    exercise: '6.8',
    task: 'Write while one node is cut off, and then wipe the only other node that has the write.',
    outcome:
      "A majority had the entry, but it's gone. The next leader got the vote of a node that had forgotten it.",
    async observe(evidence) {
      const promised = (await sentEntries<LogEntry>(evidence, '/_rpc')).filter(
        ({ entry, acceptedBy }) => entry.key !== null && acceptedBy.length > 0,
      );
      if (promised.length === 0) {
        return { missing: 'nothing has been written.', next: 'dsc call node1 PUT /x value:=1' };
      }
      const leader = evidence.nodes.find(({ health }) => health?.role === 'leader')?.name;
      const log = leader && (await evidence.read<LogEntry[]>(leader, '/_log'));
      if (!log) return { missing: 'nobody leads.', next: 'dsc chaos heal' };
      const lost = promised.findLast(({ entry }) => log[entry.index - 1]?.term !== entry.term);
      if (!lost) {
        return {
          missing: `${leader} has every write that was acknowledged.`,
          next: 'Write while a follower is cut off, kill the leader, wipe the other follower, and then dsc chaos heal',
        };
      }
      const { entry, acceptedBy } = lost;
      const wiped = (await evidence.changes()).findLast(
        ({ node, at, state, more }) =>
          acceptedBy.includes(node) && at > lost.at && state === 'started' && more.entries === 0,
      );
      return {
        seen: [
          `"${entry.key}" was entry ${entry.index} on ${lost.leader} and ${acceptedBy.join(' and ')}.`,
          `Now ${leader} leads, and it has never heard of that entry.`,
          ...(wiped
            ? [`${wiped.node} came back with an empty disk ${seconds(wiped.at - lost.at)} after the write.`]
            : []),
        ],
      };
    },
  },
];
