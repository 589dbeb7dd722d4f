import { checkHistory } from '../linearizability/check.ts';
import { type Bar, explain } from '../linearizability/explain.ts';
import { HistoryRecorder } from '../linearizability/history.ts';

/** Whether a store with a single copy of the data could have given these responses. */
export type Judgment =
  | { verdict: 'linearizable' }
  /** `bars` has the operations that show why, or is empty if there was no time to find out. */
  | { verdict: 'not-linearizable'; key: string; sentence: string; isSpecific: boolean; bars: Bar[] }
  | { verdict: 'unknown' };

/** What the clients of a key-value store did, and the responses they got. */
export class KeyValueHistory extends HistoryRecorder {
  /** The number of operations that might have happened. */
  get size(): number {
    return this.operations().length;
  }

  /**
   * Decides whether the recorded operations are linearizable.
   * @param budgetMs after this time, the verdict is `unknown`
   */
  async judge(budgetMs: number): Promise<Judgment> {
    const judged = await checkHistory(this.operations(), { budgetMs });
    if (judged.verdict !== 'not-linearizable') return judged;
    const why = await explain(judged.operations, { budgetMs });
    return {
      verdict: judged.verdict,
      key: judged.part,
      sentence: why?.sentence ?? 'no order of the operations explains all responses',
      isSpecific: why?.isSpecific ?? false,
      bars: why?.bars ?? [],
    };
  }
}
