import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { KeyValues, pathOf } from '../../consensus/key-values.ts';
import { withElections } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

const WAITS_MS = 100;

export const check: Check = {
  id: 'read-asks-a-majority',
  promise:
    'A leader responds to a read only after a majority confirms, once the read has arrived, that it still leads',
  hints: [
    'A follower responded to a heartbeat, and then voted for another node. What is its response worth for a read that arrives now?',
    'linearizableRead starts a new round and remembers it with the read. confirmReads counts only the peers that responded to this round or a later one.',
  ],
  chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
  services: [NODE_UNDER_TEST],
  settings: {
    ...withElections.settings,
    ELECTION_MIN_MS: '500',
    ELECTION_MAX_MS: '600',
    RPC_TIMEOUT_MS: '8000',
    REQUEST_TIMEOUT_MS: '400',
  },
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    const voters = await Voters.play(context);
    const key = context.unique('old');
    await voters.leads();
    await store.write(NODE_UNDER_TEST, key, 'old');
    await store.expectValue(NODE_UNDER_TEST, key, 'old', 'all others follow it');

    // All followers got a heartbeat, and their responses are on the way. Messages sent from now on get no
    // response.
    const later = Promise.withResolvers<void>();
    const held = new Set<string>();
    let wasRequested = false;
    let responded = 0;
    voters.onAppend = async ({ message }) => {
      if (wasRequested) return undefined;
      held.add(message.to);
      const data = voters.handle(message);
      await later.promise;
      responded += 1;
      return { data };
    };
    await context.eventually('all others get a heartbeat', () => held.size === voters.names.length);
    const { currentTerm } = await voters.status();
    wasRequested = true;
    const reading = context
      .node(NODE_UNDER_TEST)
      .try('GET', pathOf(key), undefined, { timeoutMs: context.scaleTimeout(3_000) });
    await context.elapse(WAITS_MS);
    later.resolve();
    await context.eventually(
      'the responses to heartbeats from before the read arrive',
      () => responded >= held.size,
    );
    const { response, silence } = await reading;
    context.expect(response?.status !== 200, {
      expected: `${NODE_UNDER_TEST}, which leads in term ${currentTerm} as far as it knows, returns no value for a read, because it has heard nothing since the read arrived, and another node may have been elected`,
      seen: `200 ${JSON.stringify(response?.body)}`,
      about: { message: response },
    });
    context.expect(silence === undefined, {
      expected: "a read that can't be confirmed gets a 503 or 504 before long",
      seen: `no response (${silence?.kind})`,
    });
    voters.onAppend = ({ message }) => ({ data: voters.handle(message) });
    await store.expectValue(NODE_UNDER_TEST, key, 'old', 'all others follow it again');
    context.fact(
      `responses to heartbeats from before the read proved nothing, and the read got a ${response?.status}`,
    );
  },
};
