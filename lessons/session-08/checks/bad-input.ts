import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES, without } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { type BadRequest, expectRefused } from '../../shared/bad-requests.ts';
import { brief } from '../../shared/brief.ts';

const BAD_REQUESTS: BadRequest[] = [
  ['POST', '/raft', '{"type":', 400, 'bad_json'],
  ['POST', '/raft', {}, 400, 'bad_request'],
  ['POST', '/raft', [1], 400, 'bad_request'],
  ['GET', '/raft', undefined, 405, 'method_not_allowed'],
  ['GET', '/nothing-of-the-kind', undefined, 404, 'not_found'],
];

/** Fields that make a RequestVote invalid. */
const WRONG_VOTES = [
  { term: 'soon' },
  { term: undefined },
  { term: -1 },
  { from: 'stranger' },
  { to: 'stranger' },
  { data: null },
  { data: {} },
  { data: { lastLogIndex: 0, lastLogTerm: 'x' } },
  { type: 'RequestFavor' },
];

export const check: Check = {
  id: 'bad-input',
  property: 'A node refuses bad input and keeps running',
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
    const { term } = await cluster.leader();
    for (const to of NODES) {
      for (const request of BAD_REQUESTS) await expectRefused(context, to, request);
      const [from] = without(to);
      const data = { lastLogIndex: 0, lastLogTerm: 0 };
      const vote = { type: 'RequestVote', term: term + 5, from, to, data };
      for (const wrong of WRONG_VOTES) {
        const response = await context.node(to).call('POST', '/raft', { ...vote, ...wrong });
        context.expectStatus(response, 400, `a RequestVote at ${to} with ${brief(wrong)}`);
      }
    }
    await cluster.leader();
    context.fact(`${(BAD_REQUESTS.length + WRONG_VOTES.length) * NODES.length} bad requests`);
  },
};
