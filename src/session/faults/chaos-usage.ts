import { FAULTS, type FaultKind } from '../../stack/faults/fault.ts';

/** What `dsc chaos` can do besides injecting a single fault, with arguments and a description. */
const ACTIONS = {
  'kill-leader': { args: '', does: 'kill the leader, or the node that matters most' },
  restart: { args: '<node...>', does: 'restart nodes, or start dead ones; see --wipe and --set' },
  resume: { args: '<node>', does: 'let a paused node continue' },
  random: { args: '', does: 'one fault after another; see --seed and --for' },
  heal: { args: '', does: 'undo everything except kills' },
} as const;

export type ChaosAction = keyof typeof ACTIONS;

/** Everything that `dsc chaos` can do, with arguments and a description. */
export const CHAOS_USAGE: Readonly<Record<FaultKind | ChaosAction, { args: string; does: string }>> = {
  ...FAULTS,
  ...ACTIONS,
};
