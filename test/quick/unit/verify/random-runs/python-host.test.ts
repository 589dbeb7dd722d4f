import { expect, test } from 'vitest';
import type { PythonProgram } from '../../../../../src/simulator/index.ts';
import { PythonHost } from '../../../../../src/verify/random-runs/python-host.ts';
import type { RandomRuns } from '../../../../../src/verify/random-runs/random-runs.ts';

test("the thread handles its messages between two runs, so that many runs aren't taken for one blocked call", async () => {
  const seen: string[] = [];
  const exchange = () => {
    seen.push('run');
    setImmediate(() => seen.push('turn'));
    return { outcomes: [null] };
  };
  const host = new PythonHost({ startCaller: () => ({ exchange }) } as unknown as PythonProgram, 1);
  const stage = { adapter: 'raft', topic: 'log' } as RandomRuns;
  await host.play(stage, {});
  await host.play(stage, {});
  expect(seen).toEqual(['run', 'turn', 'run']);
});
