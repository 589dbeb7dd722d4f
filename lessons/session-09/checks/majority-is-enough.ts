import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { command } from '../../consensus/commands.ts';
import { divided, NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { type Acknowledged, expectInLog } from '../../shared/acknowledged.ts';

const COMMANDS = 10;
/** A healthy majority responds sooner than this, even if other nodes are away, ms. */
const PROMPT_MS = 700;

export const check: Check = {
  id: 'majority-is-enough',
  property:
    'A command is acknowledged as soon as a majority has it on disk, no matter how the other nodes are doing',
  hints: [
    'Two of three nodes have the entry. Is that enough to respond? Would one be?',
    'advanceCommitIndex counts the leader, too: call hasMajority with the number of peers whose matchIndex has reached the entry, plus one.',
    'Count the leader along with the followers that have confirmed the entry. Send a new entry right away, and check for a majority after every response.',
  ],
  chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
  services: NODES,
  ...withElections,
  worthKeeping: 'It shows in a cluster what the checks before it try on a single node.',
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const { node: leader } = await cluster.leader();
    const { needed, spare } = divided(leader);
    const majority = [leader, ...needed];
    for (const far of spare) await context.faults.isolate(far);
    const written: Acknowledged[] = [];
    let slowest = 0;
    for (let n = 0; n < COMMANDS; n++) {
      const entry = await command(context, leader, context.unique('m'), n, majority);
      slowest = Math.max(slowest, entry.ms);
      written.push(entry);
      for (const node of majority) {
        const log = await cluster.log(node, entry.index);
        expectInLog(context, [entry], log, `the log of ${node} at the moment of the response`);
      }
    }
    context.expect(slowest <= PROMPT_MS + context.slackMs, {
      expected: `with ${spare.join(' and ')} isolated, ${majority.length} of ${NODES.length} nodes commit a command within ${PROMPT_MS} ms`,
      seen: `it took ${Math.round(slowest)} ms`,
      about: { nodes: spare },
    });
    await context.faults.heal();
    expectInLog(context, written, await cluster.logsAgree(), 'all logs after the network healed');
    context.fact(
      `${COMMANDS} commands, each on ${majority.join(' and ')} when it was acknowledged (at most ${Math.round(slowest)} ms)`,
    );
  },
};
