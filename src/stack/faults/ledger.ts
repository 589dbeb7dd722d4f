import type * as v from 'valibot';
import type { InjectedFaultSchema } from './schemas.ts';

/** A fault in the ledger, from before it's injected until it's undone. */
export type InjectedFault = v.InferOutput<typeof InjectedFaultSchema>;

/** Where a stack's faults are recorded. */
export interface Ledger {
  /** The faults, oldest first. Empty if the ledger is missing or damaged. */
  read(): Promise<InjectedFault[]>;
  /** Replaces the faults with what `change` returns. */
  change(change: () => Promise<InjectedFault[]>): Promise<void>;
}

/** The ledger of a stack that doesn't outlive this process. */
export class PassingLedger implements Ledger {
  #faults: InjectedFault[] = [];

  async read(): Promise<InjectedFault[]> {
    return this.#faults;
  }

  async change(change: () => Promise<InjectedFault[]>): Promise<void> {
    this.#faults = await change();
  }
}
