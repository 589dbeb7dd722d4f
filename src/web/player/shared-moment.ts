import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import type { Action } from '../../observe/playback/playthrough.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import { actionWords, parseAction } from './action-words.ts';
import type { FigureSetup } from './figure-setup.ts';

/** A moment of a cluster's run that a reader has shared. */
export interface SharedMoment {
  seed: number;
  /** Virtual ms. */
  at: number;
  /** What the reader did. The script's own actions aren't in it. */
  actions: Action[];
  /** See `lastMessage`. */
  after: string;
}

/** What URLs can contain as it is, so that people can read them. */
const READABLE = /%(2F|3A|2C)/g;

/**
 * A moment as the end of its page's address: `cluster-old-leader&seed=52&at=2500&do=2100+kill+node2&after=41-2489.37`.
 * @param figure the id of the cluster's figure
 */
export function fragmentOf(figure: string, { seed, at, actions, after }: SharedMoment): string {
  const fields = new URLSearchParams([
    ['seed', String(seed)],
    ['at', String(at)],
    ...actions.map((action) => ['do', actionWords(action)]),
    ['after', after],
  ]);
  return `${figure}&${fields.toString().replace(READABLE, decodeURIComponent)}`;
}

/** @param fragment what `fragmentOf` returns @returns undefined if a part is missing or damaged */
export function parseFragment(fragment: string): SharedMoment | undefined {
  const fields = new URLSearchParams(fragment);
  const seed = Number(fields.get('seed') || Number.NaN);
  const at = Number(fields.get('at') || Number.NaN);
  const actions = fields.getAll('do').map(parseAction);
  const numbers = [seed, at, ...actions.map(({ at }) => at)];
  if (!numbers.every(Number.isInteger)) return undefined;
  return { seed, at, actions, after: fields.get('after') ?? '' };
}

/** The setup as the reader changed it. Their first action replaced everything that was still ahead. */
export function atMoment(setup: FigureSetup, { seed, at, actions }: SharedMoment): FigureSetup {
  const changedAt = actions[0]?.at ?? Number.POSITIVE_INFINITY;
  const kept = setup.actions.filter((action) => action.at <= changedAt);
  return { ...setup, plan: { ...setup.plan, seed }, begin: at, actions: [...kept, ...actions] };
}

/**
 * The number of a run's last message, and when it was sent, in virtual ms. Anything that goes another way, such as
 * after a change in the nodes' code, also changes this.
 */
export function lastMessage({ messages }: ClusterModel): string {
  const last = messages.at(-1);
  return last ? `${last.seq}-${(last.sentAt - EPOCH).toFixed(2)}` : '0';
}
