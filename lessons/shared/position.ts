/** What identifies an entry of a replicated log, whatever else is in it. */
export interface Position {
  index: number;
  term: number;
}

/** The position before the first entry. */
export const EMPTY_LOG: Position = { index: 0, term: 0 };

export function position({ index, term }: Position): Position {
  return { index, term };
}
