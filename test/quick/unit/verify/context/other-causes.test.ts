import { expect, test } from 'vitest';
import type { StackContext } from '../../../../../src/verify/context/context.ts';
import { expectOwnNodes } from '../../../../../src/verify/context/other-causes.ts';

test("a failure doesn't count if the nodes' clock was set during the check", async () => {
  const judge = (aheadMs: number) =>
    expectOwnNodes({
      services: [],
      begunAt: 1,
      proxy: { clock: { aheadMs: -3_000, toleranceMs: 2 } },
      stack: { clock: { measure: async () => ({ aheadMs, toleranceMs: 2 }) } },
      lostPort: async () => undefined,
    } as unknown as StackContext);
  await expect(judge(-3_010)).resolves.toBeUndefined();
  await expect(judge(0)).rejects.toThrow("The nodes' clock jumped by 3000 ms during a check.");
});
