import { checkHistory } from '../linearizability/check.ts';
import { explain } from '../linearizability/explain.ts';
import { HistoryRecorder, type OpenOperation } from '../linearizability/history.ts';
import type { KeyValueInput, KeyValueOutput } from '../linearizability/key-value.ts';
import { keyValueModel } from '../linearizability/key-value-model.ts';

export {
  DONE,
  found,
  type KeyValueInput,
  type KeyValueOutput,
  MISMATCH,
  MISSING,
} from '../linearizability/key-value.ts';

import type { Bar } from '../linearizability/explain.ts';
import type { SentRequest } from '../linearizability/history.ts';

/** Whether a store with a single copy of the data could have given these responses. */
export type Judgment =
  | { verdict: 'linearizable' }
  /** `bars` has the operations that show why, or is empty if there was no time to find out. */
  | { verdict: 'not-linearizable'; key: string; sentence: string; isSpecific: boolean; bars: Bar[] }
  | { verdict: 'unknown' };

/** What the clients of a key-value store did, and the responses they got. */
export class KeyValueHistory {
  readonly #recorder = new HistoryRecorder<KeyValueInput, KeyValueOutput>();

  /**
   * Call this right before sending a request, and one of the returned functions as soon as its outcome is
   * known.
   */
  begin(client: string, input: KeyValueInput, request: SentRequest): OpenOperation<KeyValueOutput> {
    return this.#recorder.begin(client, input, request);
  }

  /** The number of operations that might have happened. */
  get size(): number {
    return this.#recorder.operations().length;
  }

  /**
   * Decides whether the recorded operations are linearizable.
   * @param budgetMs after this time, the verdict is `unknown`
   */
  async judge(budgetMs: number): Promise<Judgment> {
    const judged = await checkHistory(keyValueModel, this.#recorder.operations(), { budgetMs });
    if (judged.verdict !== 'not-linearizable') return judged;
    const why = await explain(keyValueModel, judged.operations, { budgetMs });
    return {
      verdict: judged.verdict,
      key: judged.part,
      sentence: why?.sentence ?? 'no order of the operations explains all responses',
      isSpecific: why?.isSpecific ?? false,
      bars: why?.bars ?? [],
    };
  }
}
