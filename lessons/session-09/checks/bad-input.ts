import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { command } from '../../consensus/commands.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { type BadRequest, expectRefused } from '../../shared/bad-requests.ts';
import { brief } from '../../shared/brief.ts';

const BAD_COMMANDS = ['{"key":', {}, { value: 1 }, { key: 1, value: 1 }, { key: 'no-value' }];

const BAD_REQUESTS: BadRequest[] = [
  ['GET', '/command', undefined, 405],
  ['GET', '/log?from=x', undefined, 400],
];

/** Fields that make an AppendEntries invalid. */
const WRONG_APPENDS = [
  { entries: 'none' },
  { entries: [{ index: 1 }] },
  { prevLogIndex: 'before' },
  { leaderCommit: null },
];

export const check: Check = {
  id: 'bad-input',
  property: 'A node refuses bad input, changes nothing, and keeps running',
  hints: [
    'Does the node check every field before it acts? A missing field is different from 0.',
    'The provided code checks all messages, and refuses bad ones with a status that fits. Any other error in your code becomes a 500.',
    'The plumbing refuses bad input before `step` sees it. An exception in your code becomes a 500.',
  ],
  chapter: 'fundamentals/02-message-passing.md#bad-input',
  services: NODES,
  ...withElections,
  worthKeeping: 'The routes are provided; the check shows learners who change them what broke.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const { node: leader, term } = await cluster.leader();
    const before = await cluster.logsAgree();
    for (const to of NODES) {
      // A node that doesn't lead may say so before it looks at the command.
      const status = to === leader ? 400 : [400, 421];
      for (const body of BAD_COMMANDS) await expectRefused(context, to, ['POST', '/command', body, status]);
      for (const request of BAD_REQUESTS) await expectRefused(context, to, request);
      const [from] = without(to);
      for (const wrong of WRONG_APPENDS) {
        const data = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, ...wrong };
        const message = { type: 'AppendEntries', term: term + 5, from, to, data };
        const response = await context.node(to).call('POST', '/raft', message);
        context.expectStatus(response, 400, `AppendEntries at ${to} with ${brief(wrong)}`);
      }
    }
    const key = context.unique('good');
    const { index } = await command(context, leader, key, 'good');
    const between = (await cluster.logsAgree()).slice(before.length, index - 1);
    context.expect(
      between.every((entry) => entry.command === null || entry.command.key === key),
      {
        expected: 'bad input adds no command to a log',
        seen: brief(between),
      },
    );
    const requests = BAD_COMMANDS.length + BAD_REQUESTS.length + WRONG_APPENDS.length;
    context.fact(`${requests * NODES.length} bad requests`);
  },
};
