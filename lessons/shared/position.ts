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

/** In session 4, an entry is a write. From session 9 on, its command is. */
export type WrittenEntry = Position & {
  key?: unknown;
  value?: unknown;
  command?: Record<string, unknown> | null;
};

/** What a log has at an index, for a timeline: `entry 4: roof, term 2`, or `no entry 4`. */
export function entryWords(index: number, entry: WrittenEntry | undefined): string {
  if (!entry) return `no entry ${index}`;
  return `entry ${index}: ${(entry.command ?? entry).key ?? 'no-op'}, term ${entry.term}`;
}
