import { LIVE_STEPS } from '../../scenario/usage.ts';

/** Everything that `dsc chaos` can do, with arguments and a description. */
export const CHAOS_USAGE = {
  ...LIVE_STEPS,
  restart: { args: '[node...] [--wipe]', does: 'restart these nodes, "all", or the dead ones' },
  'kill-leader': { args: '', does: 'kill the leader, or the node that matters most' },
  random: { args: '', does: 'one fault after another; see --seed and --for' },
};
