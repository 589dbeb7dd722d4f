import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import type { Scenario } from '../../../src/verify/functions/scenario.ts';
import { onPing as before } from '../../session-06/functions/on-ping.ts';

/** While a client catches up, broadcasts to it are held back, but not its `pong`. */
const duringCatchUp = (ping: Scenario): Scenario => ({
  ...ping,
  calls: [...ping.calls, { of: 'bob1', name: 'hold', args: [], at: 0 }].sort((a, b) => a.at! - b.at!),
});

export const onPing: FunctionDescription = { ...before, scenarios: before.scenarios.map(duringCatchUp) };
