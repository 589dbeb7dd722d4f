import { type CheckContext, CLIENT, lookAt } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { expectFigure3 } from '../shared/figure-3.ts';
import { killAll } from '../shared/kill-all.ts';
import { Nemesis } from '../shared/nemesis.ts';
import { entryWords } from '../shared/position.ts';
import { oneOf, type RandomSource } from '../shared/rng.ts';
import { type LogEntry, StoreCluster } from './cluster.ts';
import { LEVELS, type RequestOptions } from './key-values.ts';
import { type Served, StoreModel, told } from './store-model.ts';

const FAULTS = 10;
const PAUSE_MS = 80;
/** Less than REQUEST_TIMEOUT_MS, so a node that first waits for the missing ones is too late, ms. */
const PROMPT_MS = 1_000;
/** More writes of 1 MiB than fit into one message. */
const BACKLOG = Array<string>(9).fill('largest');

/** The store of sessions 4 and 5, in which one log orders all writes. */
class LogModel extends StoreModel {
  protected known({ writes, level, ack, client, served }: Served, before: readonly Served[]): Served[] {
    if (level === 'eventual' || ack === 'one') return [];
    const committed = this.served.filter(isCommitted);
    // A node that has applied an entry has applied all earlier ones. In session 4, only the leader's own
    // responses count, because it may have been replaced without knowing it.
    const counts = (other: Served) =>
      level === 'session'
        ? client !== undefined && other.client === client && other.level !== 'eventual'
        : level !== undefined || writes !== undefined || other.served.servedBy === served.servedBy;
    const index = Math.max(
      0,
      ...before
        .filter(isCommitted)
        .filter(counts)
        .map((other) => other.served.version),
    );
    return committed.filter((other) => other.served.version <= index && other.served.version > 0);
  }

  /** Splits the nodes in the middle. The leader's half is no majority. */
  async expectHalfRefused(leader: string): Promise<void> {
    const { context } = this;
    const followers = context.services.filter((node) => node !== leader);
    const half = context.services.length / 2;
    await context.faults.partition([[leader, ...followers.slice(half)], followers.slice(0, half)]);
    if (await this.send({ node: leader, key: 'half', writes: 'half' }, PROMPT_MS))
      this.fail(
        this.served.at(-1)!,
        `gets no 200, because only ${half} of ${2 * half} nodes can have it`,
        'a write is acknowledged, although only half of the nodes can have it',
      );
    await context.faults.heal();
  }

  /** Expects the log to have everything that clients were told, and nothing that they didn't ask for. */
  expectLog(log: readonly LogEntry[]): void {
    const taken = new Map<number, Served>();
    for (const operation of this.served.filter(isCommitted)) {
      const { version, value } = operation.served;
      const entry = log[version - 1];
      if (version > 0 && (entry?.key !== operation.key || entry.value !== value)) {
        const there = entry ? `which ends up as ${brief(entry)}` : 'but the logs end before it';
        this.fail(
          operation,
          `matches entry ${version} of all logs, ${there}`,
          `${told(operation)}, but in the end, entry ${version} is ${entry ? 'a different one' : 'missing'}`,
          [operation.served.response, lookAt(CLIENT, `finds ${entryWords(version, entry)}`)],
        );
      }
      if (operation.writes === undefined) continue;
      const other = taken.get(version);
      if (other)
        this.fail(
          operation,
          'gets an entry of its own',
          `two writes of ${operation.key} get the same version`,
          [other.served.response, operation.served.response],
        );
      taken.set(version, operation);
    }
    const unused = this.writes();
    for (const entry of log.filter(({ key }) => key !== null)) {
      const at = unused.findIndex(({ key, writes }) => key === entry.key && writes === entry.value);
      this.context.expect(at >= 0, () => ({
        expected: 'each write is in the log at most once, and one that was refused never is',
        seen: `no write accounts for ${brief(entry)}`,
        impact: `the logs end up with one more write of ${entry.key} than clients' requests account for`,
        shownBy: [lookAt(CLIENT, `finds ${entryWords(entry.index, entry)}`)],
        about: { values: [entry.key], fields: { index: entry.index } },
        conclusive: true,
      }));
      unused.splice(at, 1);
    }
  }
}

function isCommitted({ ack }: Served): boolean {
  return ack !== 'one';
}

/** Lets clients use the store while one fault follows another. @param hasLevels true from session 5 on */
export async function surviveBadDay(
  context: CheckContext,
  { hasLevels }: { hasLevels: boolean },
): Promise<void> {
  const cluster = new StoreCluster(context, context.services);
  const { nodes } = cluster;
  const model = new LogModel(context);
  const levels: RequestOptions[] = hasLevels ? LEVELS.map((level) => ({ level })) : [{}];
  const options = (rng: RandomSource, isRead: boolean): RequestOptions => {
    if (isRead) return oneOf(rng, levels);
    return hasLevels && context.turnsOn('writes with any ack')
      ? { ack: oneOf(rng, ['one', 'majority', 'all']) }
      : {};
  };
  const clients = model.startClients(
    hasLevels ? 3 : 2,
    context.turnsOn('busy clients', 3) ? 15 : PAUSE_MS,
    options,
  );
  const nemesis = new Nemesis(context, nodes, { ownPath: '/_rpc' });
  await nemesis.injectFaults(FAULTS, 1.5 * Number(context.settings.ELECTION_MAX_MS));
  await nemesis.expectProgress('reads and writes succeed', async (node) => {
    for (const what of [...levels, { writes: context.unique('after') }]) {
      if (
        !(await model.send({ node, key: 'progress', client: -1, ...what }, context.scaleTimeout(PROMPT_MS)))
      )
        return false;
    }
    return true;
  });
  await clients.stop();
  await nemesis.end();
  // No new write helps the nodes that are behind.
  await cluster.logsAgree();
  if (nodes.length % 2 === 0) await model.expectHalfRefused((await cluster.leader()).node);
  if (context.turnsOn('power failures')) await killAll(context, nodes);
  await model.insist({ node: nodes[0]!, key: 'last', writes: 'last', client: -1 });
  for (const [n, key] of model.keys.entries())
    await model.insist({
      node: nodes[n % nodes.length]!,
      key,
      client: -1,
      ...(hasLevels && { level: 'session' }),
    });
  model.expectNothingRefused();
  model.expectLog(await cluster.logsAgree());
  await expectFigure3(context, '/_rpc');
  const { node: leader } = await cluster.leader();
  const away = nodes.find((node) => node !== leader)!;
  const has = async ({ served }: Served) => (await cluster.log(away, served.version)).length > 0;
  await model.expectCatchUp(away, leader, BACKLOG, has);
  context.fact(
    `a test cluster of ${nodes.length} nodes went through ${FAULTS} faults, and served ${model.size} requests`,
  );
}
