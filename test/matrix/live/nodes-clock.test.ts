import { expect, test } from 'vitest';
import { json, spawnDsc } from '../../support/dsc.ts';
import { clockAhead } from '../../support/moved-clock.ts';
import type { VerifyOutput } from '../../support/outputs.ts';

test("checks of the times in a node's responses pass although its clock is an hour behind", async () => {
  const checks = ['presence-on-and-off', 'silent-client'];
  const verify = [
    'verify',
    '6',
    '--solution',
    '--live',
    '--runtime',
    'process',
    '--json',
    '--only',
    ...checks,
  ];
  const { results } = json<VerifyOutput>(await spawnDsc(verify, '/', clockAhead(3_600_000)));
  expect(results).toMatchObject(checks.map((id) => ({ id, outcome: { kind: 'passed' } })));
});
