/** What a learner waits for between a save and its verdict. */
import { expect, test, vi } from 'vitest';
import { sleep } from '../../../../src/machine/wait.ts';
import { contentOf } from '../../../../src/session/client-data.ts';
import { planVerify } from '../../../../src/session/plan.ts';
import { verifySession } from '../../../../src/session/verify-session.ts';
import { madeUpResult } from '../../../support/outcomes.ts';
import { madeUpNodes } from '../../../support/running-nodes.ts';

vi.mock('../../../../src/machine/wait.ts', { spy: true });
vi.mock('../../../../src/session/client-data.ts', { spy: true });

/** An engine for which all code passes, after this many ms in virtual time. */
function engineThatTakes(ms: number) {
  return {
    async verify({ checks }, { withNodes }) {
      const now = performance.now.bind(performance);
      using _later = vi.spyOn(performance, 'now').mockImplementation(() => now() + ms);
      const judge = async () => madeUpResult(checks, {}, { session: 8, passed: true });
      return { result: await withNodes(judge, { hasPassedInVirtualTime: true }) };
    },
  };
}

const client = { signal: new AbortController().signal, onEvent() {}, onResult() {} };

test('the time in virtual time counts toward the pause for a learner who might still be typing', async () => {
  const { course } = await madeUpNodes('8');
  const plan = await planVerify({ check: [] }, course);
  vi.mocked(sleep).mockClear().mockResolvedValueOnce(undefined);
  await verifySession(engineThatTakes(3_600_000), plan, { ...client, liveDelayMs: 7_200_000 });
  const [ms] = vi.mocked(sleep).mock.calls[0];
  expect(ms / 3_600_000).toBeCloseTo(1, 1);
});

test("a pass is reported before the nodes' bookkeeping is deleted", async () => {
  const { course, withData } = await madeUpNodes('8');
  vi.mocked(contentOf).mockResolvedValue('bookkeeping');
  const atVerdict: string[] = [];
  const onResult = () => void atVerdict.push(...withData());
  await verifySession(engineThatTakes(0), await planVerify({ check: [] }, course), { ...client, onResult });
  expect([atVerdict, withData()]).toEqual([['node1', 'node2', 'node3'], []]);
});
