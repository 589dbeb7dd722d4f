import type { CheckContext, NodeClient } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { NODE_UNDER_TEST } from '../shared/peer.ts';
import { EMPTY_LOG, position } from '../shared/position.ts';
import { tooBusy } from '../shared/too-busy.ts';
import { RaftPeer } from './peer.ts';
import { withElections } from './settings.ts';
import { Voters } from './voters.ts';

/** Elections are far enough apart for an entry to be written, replaced, and committed in between. */
export const unhurried = {
  ...withElections.settings,
  ELECTION_MIN_MS: '600',
  ELECTION_MAX_MS: '700',
  REQUEST_TIMEOUT_MS: '3000',
} as const;

/**
 * node1 leads and has a client's command in its log. Then another leader replaces that entry and commits its
 * own. The client must be told "maybe" (504).
 *
 * @param send sends the command, with the given key, to node1
 */
export async function expectMaybeWhenReplaced(
  context: CheckContext,
  send: (node: NodeClient, key: string, timeoutMs: number) => ReturnType<NodeClient['try']>,
): Promise<void> {
  const voters = await Voters.play(context);
  const peer = await RaftPeer.meet(context);
  await voters.leadsAndCommits();
  const base = (await voters.log()).at(-1) ?? EMPTY_LOG;
  const index = base.index + 1;
  voters.fallSilent();
  const key = context.unique('waiting');
  const waiting = send(context.node(NODE_UNDER_TEST), key, context.scaleTimeout(8_000));
  let refused = false;
  void waiting.then(({ response }) => {
    refused = response !== undefined && response.status !== 504;
  });
  const written = await context.eventually(
    `${NODE_UNDER_TEST} writes the command to its log`,
    async () => {
      const log = await voters.log(index);
      return log.some((entry) => entry.command?.key === key) ? 'yes' : refused && 'no';
    },
    { about: { nodes: [NODE_UNDER_TEST] } },
  );
  if (written === 'no')
    tooBusy(context, `${NODE_UNDER_TEST} stepped down before it could write the command to its log.`);
  const forwarded = await context.proxy.intercept({
    from: NODE_UNDER_TEST,
    to: 'node3',
    path: '/kv/',
    action: 'reset',
    times: 0,
  });
  const term = await peer.overrule(
    `entry ${index} from the leader of a later term`,
    position(base),
    (later) => peer.entries(base.index, [later], context.unique('other')),
    { from: 'node3', leaderCommit: index },
  );
  const { response, silence } = await waiting;
  context.expect((await forwarded.caught()).length === 0, {
    expected: `${NODE_UNDER_TEST} responds with a 504, because it has already put the write of ${key} into its log`,
    seen: 'it forwarded the same request to node3',
    about: { values: [key] },
    hints: [
      "The entry was in the old leader's log, so it might be in the new one's, too. What happens if the request is sent there again?",
      'Forward a request only if it never got into the log. After that, a leader that steps down responds with a 504.',
    ],
  });
  context.expect(response?.status === 504, {
    expected: `the client whose command was entry ${index}, which was replaced by another entry, gets 504`,
    seen: response ? `${response.status} ${brief(response.body)}` : `no response (${silence?.kind})`,
    shownBy: [response ?? silence],
    about: { nodes: [NODE_UNDER_TEST], fields: { index } },
    ...(response?.status === 503 && {
      hints: [
        'The command was in the log of a leader. Can the client be sure that it will never take effect?',
        'A 503 promises that nothing happened. Once a command is in the log, return a 504 if you stop waiting.',
      ],
    }),
  });
  context.fact(`its entry was replaced by one of term ${term}, and the client got 504`);
}
