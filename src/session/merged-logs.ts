/** Turns the logs of several nodes into one, for `dsc logs`. */
import { HEADINGS, isLogHeading, type LogLine, logHeading } from '../stack/runtime.ts';
import { parseTrace } from '../systems/trace-line.ts';

/** The lines of all nodes, oldest first. Each node's lines stay in their order, whatever their times say. */
export function mergeByTime(logs: readonly (readonly LogLine[])[]): LogLine[] {
  const timed = logs.flatMap((lines) => {
    // dsc sees a line a little after it was printed, so the next line's own time can be earlier.
    let latest = Number.MAX_SAFE_INTEGER;
    const newestFirst = lines.toReversed().map((line) => {
      latest = Math.min(latest, timeOf(line) ?? latest);
      return { line, at: latest };
    });
    return newestFirst.reverse();
  });
  return timed.sort((one, other) => one.at - other.at).map(({ line }) => line);
}

/** Epoch ms. A heading has none, because it belongs to the line that follows it. */
function timeOf({ text, at }: LogLine): number | null {
  return isLogHeading(text) ? null : (parseTrace(text)?.ts ?? at);
}

/** Leaves out what the nodes printed while the checks had them. */
export class CheckOutputFilter {
  readonly #isLentNow: () => boolean;
  /** The nodes whose output is being left out. */
  readonly #checked = new Set<string>();
  /** The nodes whose heading about new code hasn't been shown yet. */
  readonly #withNewCode = new Set<string>();
  #isFolding = false;

  /** @param isLentNow whether the checks have the nodes at this moment */
  constructor(isLentNow: () => boolean) {
    this.#isLentNow = isLentNow;
  }

  /** @returns the line to show, if there is one, or `folded` for the first of several that are left out */
  take(line: LogLine): LogLine | 'folded' | undefined {
    const { node, text, afterGap } = line;
    const says = (words: string) => isLogHeading(text) && text.includes(words);
    // A heading might have been among the lines that were skipped.
    if (says(HEADINGS.checksBegin) || (afterGap && this.#isLentNow())) this.#checked.add(node);
    else if (says(HEADINGS.checksEnd) || afterGap) this.#checked.delete(node);
    if (says(HEADINGS.newCode)) this.#withNewCode.add(node);

    if (this.#checked.has(node)) {
      if (this.#isFolding) return undefined;
      this.#isFolding = true;
      return 'folded';
    }
    if (isLogHeading(text) && !this.#withNewCode.delete(node)) return undefined;
    this.#isFolding = false;
    return isLogHeading(text) ? { ...line, text: logHeading(HEADINGS.newCode) } : line;
  }
}
