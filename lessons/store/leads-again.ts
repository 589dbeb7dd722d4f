import { type CheckContext, type NodeResponse, responseOf } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { NODE_UNDER_TEST } from '../shared/peer.ts';
import { UNAVAILABLE } from '../shared/repeat-until.ts';
import { stageCheck } from '../shared/stages.ts';
import { tooBusy } from '../shared/too-busy.ts';
import { StoreCluster } from './cluster.ts';
import { Followers } from './followers.ts';
import { KeyValues } from './key-values.ts';
import { NODES } from './nodes.ts';
import { StorePeer } from './peer.ts';
import { campaigning } from './settings.ts';

/** How long node1 gets to act on a request or a response on an idle machine, ms. */
const MOMENT_MS = 200;

/**
 * The stage in which node1 leads, loses some entries to another leader, and leads again.
 * @param drafts the paths of the writes that it loses. With three, a stale index reaches the end of the new log.
 */
export function leadsAgain(drafts: readonly [string, string, string]) {
  return stageCheck({
    id: 'leads-again',
    property:
      'A node that leads again counts no old confirmations, and acknowledges no write that was replaced',
    hints: [
      'A follower confirmed entries that another leader has since replaced. What does node1 know about that follower now?',
      'Start each term with nothing confirmed. When a response arrives, ignore it unless its request is from the current term.',
    ],
    services: NODES,
    // In a cluster of three, whatever a follower has confirmed is committed, so no later leader replaces it.
    sizes: [5],
    liveCannotShow: 'what a leader remembers about its followers in a cluster of five',
    ...campaigning,
    run: (context) => loseEntriesAndLead(context, drafts),
  });
}

async function loseEntriesAndLead(context: CheckContext, drafts: readonly string[]): Promise<void> {
  const others = context.services.filter((node) => node !== NODE_UNDER_TEST);
  await Promise.all(context.services.map((node) => context.faults.kill(node)));
  const followers = await Followers.play(context, others);
  await context.faults.restart(NODE_UNDER_TEST, { wipe: true });
  // Along with node1, each of the first two groups is one node short of a majority, and the third one is enough.
  const short = others.length / 2 - 1;
  const [prompt, loyal, late] = [
    others.slice(0, short),
    others.slice(short, 2 * short),
    others.slice(-short - 1),
  ];

  const { base, responses, releaseLate } = await writeDrafts(context, followers, drafts, prompt, late);
  const other = await (await StorePeer.meet(context)).overrule(base, others[short]!);
  const replacement = { prevIndex: base.index, prevTerm: base.term, entries: [other] };
  for (const to of loyal) followers.handle({ to, data: replacement });
  const healed = Promise.withResolvers<void>();
  followers.onReplicate = async (message) => {
    if (message.term < other.term) return undefined;
    if (!loyal.includes(message.to)) await healed.promise;
    return followers.handle(message);
  };
  const { term } = await followers.leads(other.term);
  releaseLate();
  await context.holds(
    'old responses commit nothing',
    async () => {
      const health = await context.node(NODE_UNDER_TEST).call('GET', '/health');
      const { commitIndex } = health.body ?? {};
      if (!(commitIndex > other.index)) return undefined;
      return {
        expected: `${NODE_UNDER_TEST} commits nothing after entry ${other.index}, because no majority has confirmed that in term ${term}`,
        seen: `its commitIndex is ${commitIndex}: in term ${base.term}, followers confirmed other entries at that index`,
        impact: `entry ${commitIndex} counts as committed, although most nodes don't have it`,
        shownBy: [responseOf(health, `commitIndex=${commitIndex}`)],
        about: { nodes: [NODE_UNDER_TEST], fields: { type: 'Replicate' } },
        conclusive: true,
      };
    },
    { forMs: context.scaleTimeout(MOMENT_MS) },
  );

  // Now other entries get committed at the indexes of all drafts.
  for (const to of others) followers.handle({ to, data: replacement });
  healed.resolve();
  await new KeyValues(context).write(NODE_UNDER_TEST, 'after', 2);
  await context.elapse(context.scaleTimeout(MOMENT_MS));
  for (const response of responses)
    context.expect(UNAVAILABLE.includes(response.status), {
      expected: `a write whose entry the leader of term ${other.term} has replaced gets a 503 or a 504`,
      seen: `${response.status} ${brief(response.body)}`,
      shownBy: [response],
      hints: [
        "The write was still waiting when its leader was replaced. Which entry is at the write's index now?",
        'When a node stops leading, fail the writes that are waiting. Or compare the term of the entry at that index before you respond.',
      ],
    });
}

/**
 * Lets node1 commit one write, and then send a few more that never get committed.
 * @param prompt the followers that confirm those at once
 * @param late the followers whose confirmations are held back until `releaseLate` is called. The rest are silent.
 * @returns the committed entry, and a list that gets the responses to the other writes as they arrive
 */
async function writeDrafts(
  context: CheckContext,
  followers: Followers,
  drafts: readonly string[],
  prompt: string[],
  late: string[],
) {
  const cluster = new StoreCluster(context);
  const { term } = await followers.leads();
  const { version } = await new KeyValues(context).write(NODE_UNDER_TEST, 'before', 0);
  const base = { index: version + 1, term };
  const written = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  const hasBase = new Set<string>();
  const hasDrafts = new Set<string>();
  followers.onReplicate = async (message) => {
    const { to, data } = message;
    const end = data.prevIndex + data.entries.length;
    if (end > base.index && ![...prompt, ...late].includes(to)) return undefined;
    const reply = followers.handle(message);
    if (!reply.ok || end < base.index) return reply;
    (end > base.index ? hasDrafts : hasBase).add(to);
    // A leader that waits for each response then sends all drafts in one message.
    await written.promise;
    if (end > base.index && late.includes(to)) await released.promise;
    return reply;
  };
  const write = (path: string) => context.node(NODE_UNDER_TEST).try('PUT', path, { value: 1 });
  const unlessDeposed = (what: string, isDone: () => boolean) =>
    context.eventually(what, async () => {
      const health = await cluster.health(NODE_UNDER_TEST);
      if (health?.role !== 'leader' || health.term !== term)
        tooBusy(context, `${NODE_UNDER_TEST} stepped down before it could send its entries.`);
      return isDone();
    });

  void write('/committed').catch(() => {});
  await unlessDeposed(
    `${NODE_UNDER_TEST} sends a new entry to all followers`,
    () => hasBase.size === followers.names.length,
  );
  const responses: NodeResponse[] = [];
  for (const path of drafts)
    write(path).then(
      ({ response }) => response && responses.push(response),
      () => {},
    );
  await context.elapse(context.scaleTimeout(MOMENT_MS));
  written.resolve();
  await unlessDeposed(`${NODE_UNDER_TEST} sends its other entries`, () =>
    [...prompt, ...late].every((node) => hasDrafts.has(node)),
  );
  await context.elapse(context.scaleTimeout(MOMENT_MS));
  return { base, responses, releaseLate: released.resolve };
}
