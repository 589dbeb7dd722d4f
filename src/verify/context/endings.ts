/** The errors that end a check early. */
import type { FailureDetails, Hints, Invariant } from '../check.ts';

/** Thrown inside a check when the nodes broke its property. */
export class PropertyBroken extends Error {
  readonly how: FailureDetails;

  constructor(how: FailureDetails) {
    super(`expected ${how.expected}; seen ${how.seen}`);
    this.name = 'PropertyBroken';
    this.how = how;
  }
}

/** For a failure that none of the check's hints fits. */
export const NO_HINTS: Hints = ['', ''];

/** Runs a part of a check whose failures get these hints in place of the check's, unless they bring their own. */
export async function withHints<T>(hints: Hints, part: () => T | Promise<T>): Promise<T> {
  try {
    return await part();
  } catch (error) {
    if (error instanceof PropertyBroken) error.how.hints ??= hints;
    throw error;
  }
}

/** Runs a part of a stage whose failures break this invariant, unless they name their own. */
export async function withInvariant<T>(invariant: Invariant, part: () => Promise<T>): Promise<T> {
  try {
    return await part();
  } catch (error) {
    if (error instanceof PropertyBroken) error.how.invariant ??= invariant;
    throw error;
  }
}

/** The awaited event didn't happen in time. The cause can be the nodes or a busy machine. */
export class TooLate extends PropertyBroken {}

/** Thrown inside a check if the situation it needs never arose. */
export class CheckInconclusive extends Error {
  readonly next: string;

  constructor(why: string, next: string) {
    super(why);
    this.name = 'CheckInconclusive';
    this.next = next;
  }
}

/** Tells anything that's still waiting that the check is over. */
export class CheckEnded extends Error {
  constructor() {
    super('the check has ended');
    this.name = 'CheckEnded';
  }
}
