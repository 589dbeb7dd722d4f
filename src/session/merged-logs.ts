/** Turns the logs of several nodes into one, for `dsc logs`. */
import { LOG_MIGHT_BE_CUT, LOG_WAS_CUT } from '../stack/cut-log.ts';
import { HEADINGS, isLogHeading, type LogLine, logHeading } from '../stack/runtime.ts';
import { systemNamed } from '../systems/systems.ts';
import { parseTrace } from '../systems/trace-line.ts';

/** The headings that matter even if the checks' output is left out. */
const SHOWN_HEADINGS = [LOG_WAS_CUT, LOG_MIGHT_BE_CUT, HEADINGS.wiped, HEADINGS.newCode];

const MESSAGE_EVENTS = ['send', 'recv', 'timeout'];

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
  /** For each node, what its headings have said that's still to be shown. */
  readonly #news = new Map<string, string[]>();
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
    const earlier = this.#news.get(node) ?? [];
    const news = SHOWN_HEADINGS.filter((words) => says(words) || earlier.includes(words));
    this.#news.set(node, news);

    if (this.#checked.has(node)) {
      if (this.#isFolding) return undefined;
      this.#isFolding = true;
      return 'folded';
    }
    if (isLogHeading(text) && news.length === 0) return undefined;
    this.#isFolding = false;
    if (!isLogHeading(text)) return line;
    this.#news.delete(node);
    return { ...line, text: logHeading(news.join('; ')) };
  }
}

/** Counts the trace lines about messages that nodes keep sending each other, so that they can be left out. */
export class IdleTraffic {
  readonly #types: readonly string[];
  #lines = 0;
  #unanswered = 0;
  #last: LogLine | undefined;

  /** @param system see `Lesson.system` */
  constructor(system: string) {
    this.#types = systemNamed(system).idleTraffic;
  }

  /** Counts the line if it's such a trace. @returns whether it is */
  take(line: LogLine): boolean {
    const { text, afterGap } = line;
    const trace = parseTrace(text);
    if (afterGap || !trace?.msg || !MESSAGE_EVENTS.includes(trace.event)) return false;
    if (trace.msg.from === 'client' || !this.#types.includes(String(trace.msg.type))) return false;
    this.#lines += 1;
    this.#last = line;
    if (trace.event === 'timeout') this.#unanswered += 1;
    return true;
  }

  /** A heading for the lines that were counted since the last call, or the line itself if there's only one. */
  flush(): string | LogLine | undefined {
    if (this.#lines === 0) return undefined;
    const lines = this.#lines;
    const unanswered = this.#unanswered > 0 ? ` (${this.#unanswered} unanswered)` : '';
    this.#lines = 0;
    this.#unanswered = 0;
    return lines === 1
      ? this.#last
      : logHeading(`${lines} lines of routine traffic${unanswered}; see --verbose`);
  }
}
