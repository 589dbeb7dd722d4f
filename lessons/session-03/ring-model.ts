import { type CheckContext, CLIENT, lookAt } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { outliers } from '../shared/outliers.ts';
import { type Operation, type Served, StoreModel, told } from '../store/store-model.ts';
import { ringRule } from './ring-rule.ts';
import { Store } from './store.ts';

/** How far a node's timestamps can get ahead of its clock, because it never uses one twice, ms. */
const MARGIN_MS = 50;

export interface RingSettings {
  mode: 'cp' | 'ap';
  replicas: number;
  /** Each node's CLOCK_SKEW_MS. */
  skews: ReadonlyMap<string, number>;
}

/** The store of session 3, in which each key has its own owners. */
export class RingModel extends StoreModel {
  readonly #settings: RingSettings;
  ownersOf: (key: string) => string[];

  constructor(context: CheckContext, settings: RingSettings) {
    super(context);
    this.#settings = settings;
    this.ownersOf = ringRule(context.services, { vnodes: 64, replicas: settings.replicas });
  }

  async changeRing(nodes: readonly string[]): Promise<void> {
    await new Store(this.context).changeRing(nodes[0]!, nodes);
    this.ownersOf = ringRule(nodes, { vnodes: 64, replicas: this.#settings.replicas });
  }

  /** Waits until the owners of each key hold the same, and no other node holds anything. Then reads it at each. */
  async expectSettled(): Promise<void> {
    const nodes = this.context.services;
    const store = new Store(this.context);
    let wrong: string | undefined;
    let held: (node: string, key: string) => string;
    await this.context.eventually(
      'after the faults, all owners of a key hold the same entry, and other nodes hold none',
      async () => {
        const locals = await Promise.all(nodes.map((node) => store.local(node)));
        held = (node, key) => {
          const entry = locals[nodes.indexOf(node)]!.get(key);
          return entry ? `version ${entry.version}, ${brief(entry.value)}` : 'nothing';
        };
        wrong = this.keys.find((key) => {
          const owners = this.ownersOf(key);
          return nodes.some(
            (node) => held(node, key) !== (owners.includes(node) ? held(owners[0]!, key) : 'nothing'),
          );
        });
        return wrong === undefined;
      },
      {
        seen: () =>
          `${wrong} belongs to ${this.ownersOf(wrong!).join(', ')}. ${nodes.map((node) => `${node}: ${held(node, wrong!)}`).join('; ')}`,
        impact: () =>
          `${wrong} still isn't the same on all of its owners and absent everywhere else, although the faults are over`,
        shownBy: () => [
          ...nodes.map((node) => lookAt(node, `holds ${held(node, wrong!)}`)),
          lookAt(CLIENT, `stops waiting: the owners are ${this.ownersOf(wrong!).join(', ')}`),
        ],
        about: () => {
          const owners = this.ownersOf(wrong!);
          const strays = nodes.filter((node) => !owners.includes(node) && held(node, wrong!) !== 'nothing');
          const entries = owners.map((node) => held(node, wrong!));
          return { nodes: strays.length > 0 ? strays : outliers(owners, entries), values: [wrong] };
        },
      },
    );
    for (const key of this.keys) {
      const owners = this.ownersOf(key);
      for (const node of this.#settings.mode === 'ap' ? owners : owners.slice(-1))
        await this.insist({ node, key });
    }
    this.expectNothingRefused();
  }

  protected known({ served }: Served, before: readonly Served[]): Served[] {
    const writes = before.filter(({ writes }) => writes !== undefined);
    return this.#settings.mode === 'cp'
      ? writes
      : writes.filter((write) => write.served.servedBy === served.servedBy);
  }

  protected override judge(operation: Served, known: readonly Served[]): void {
    const { key, writes, served } = operation;
    const owners = this.ownersOf(key);
    if (!owners.includes(served.servedBy))
      this.fail(
        operation,
        `is served by an owner: ${owners.join(', ')}`,
        `${served.servedBy} serves ${key}, which it doesn't own`,
      );
    const most = this.writes(key).length;
    if (served.version > most)
      this.fail(
        operation,
        `gets at most version ${most}, one for each write of the key`,
        `${key} has version ${served.version}, although clients have written it at most ${most} times`,
      );
    super.judge(operation, known);
    if (this.#settings.mode === 'cp' || writes !== undefined) return;
    const sources = this.sources(operation);
    const later = known.findLast((write) => sources.every((source) => this.#losesTo(source, write)));
    if (later)
      this.fail(
        operation,
        `returns the last write, and ${told(later)} with a later timestamp`,
        `${told(later)}, but then an earlier write won`,
        [later.served.response, served.response],
      );
  }

  /** In mode ap, a write's version goes up when it wins against a higher one. */
  protected override sources(read: Served): Operation[] {
    if (this.#settings.mode === 'cp') return super.sources(read);
    return this.writes(read.key).filter(({ writes }) => writes === read.served.value);
  }

  /** Whether a write's timestamp is certain to be smaller than the other one's. */
  #losesTo({ served }: Operation, other: Served): boolean {
    const skew = (node: string) => this.#settings.skews.get(node)!;
    return (
      !!served && served.by + skew(served.servedBy) + MARGIN_MS < other.from + skew(other.served.servedBy)
    );
  }
}
