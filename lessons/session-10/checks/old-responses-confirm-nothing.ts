import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { KeyValues, pathOf } from '../../consensus/key-values.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { withElections } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG } from '../../shared/position.ts';

const READS = 4;

export const check: Check = {
  id: 'old-responses-confirm-nothing',
  property: 'A response to a heartbeat from an earlier term confirms no read in the current one',
  hints: [
    'A node led, lost, and leads again. Now a response to a heartbeat from its first time as leader arrives. What does it say about this time?',
    'The provided code notes in answeredRound which node responded to which round. Rounds start over in each term, so the term of the request counts, not that of the response.',
    "A follower responds in its own term, even to an old request. So it's the term of `input.sent` that has to be `node.currentTerm`.",
  ],
  chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
  services: [NODE_UNDER_TEST],
  settings: {
    ...withElections.settings,
    ELECTION_MIN_MS: '400',
    ELECTION_MAX_MS: '500',
    RPC_TIMEOUT_MS: '8000',
    REQUEST_TIMEOUT_MS: '400',
  },
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    const voters = await Voters.play(context);
    const peer = await RaftPeer.meet(context);
    const key = context.unique('old');
    const read = () =>
      context
        .node(NODE_UNDER_TEST)
        .try('GET', pathOf(key), undefined, { timeoutMs: context.scaleTimeout(3_000) });
    await voters.leads();
    await store.write(NODE_UNDER_TEST, key, 'old');
    for (let n = 0; n < READS; n++)
      await store.expectValue(NODE_UNDER_TEST, key, 'old', 'all others follow it');

    // Responses that would confirm another read are delayed until the other nodes are in a later term.
    const { currentTerm: before } = await voters.status();
    const later = Promise.withResolvers<number>();
    const held = new Set<string>();
    let silent = false;
    voters.onAppend = async ({ message }) => {
      if (message.term > before) return silent ? undefined : { data: voters.handle(message) };
      held.add(message.to);
      return { term: await later.promise, data: { success: false, matchIndex: 0 } };
    };
    const first = read();
    await context.eventually(
      'all others get a heartbeat for the read',
      () => held.size === voters.names.length,
      { about: { nodes: [NODE_UNDER_TEST] } },
    );
    await peer.inLaterTerm((term) => peer.append(EMPTY_LOG, [], { term, from: 'node3' }));
    await first;
    const { currentTerm: now } = await voters.leadsAndCommits(before);
    silent = true;
    const appendsBefore = voters.appends.length;
    const second = read();
    await context.eventually(
      `${NODE_UNDER_TEST} sends heartbeats for the read`,
      () => voters.appends.length > appendsBefore,
      { about: { nodes: [NODE_UNDER_TEST] } },
    );
    later.resolve(now);
    const { response } = await second;
    context.expect(response?.status !== 200, {
      expected: `${NODE_UNDER_TEST}, which believes it leads in term ${now}, returns no value for a read, because the responses it gets belong to requests from term ${before}`,
      seen: `200 ${JSON.stringify(response?.body)}`,
      shownBy: [response],
    });
    context.fact(
      `responses to requests from term ${before} confirmed no read in term ${now}, which got ${response?.status ?? 'no response'}`,
    );
  },
};
