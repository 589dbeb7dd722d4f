/** A line that continues the statement before it, although it isn't indented: `} else {`, `);`, `except TimeoutError:`. */
const CONTINUES = /^\s*([)}\]]|(else|elif|except|finally|case|default)\b)/;

/** A line that isn't a step of a program. */
const NO_STEP = /^\s*(\/\/|\/?\*|#|"""|@|import\b|from\b|$)/;

/** A line after which the next one is an item of a list, and not a statement. */
const OPENS_LIST = /[([,]$|[=:(] \{$|return \{$/;

const OPENS_BLOCK = /^\s*(async )?(if|for|while|try|with)\b/;
const IS_LOOP = /^\s*(async )?(for|while)\b/;
const JUMPS = /^\s*(return|throw|raise|continue|break)\b/;

/**
 * Mutants with the mistakes that asynchronous code invites, in either language: a step is missing, such as a sync or a
 * clear, a step is on the wrong side of an `await`, such as a reply before the write, or an `await` is missing.
 *
 * It needs formatted code, in which each statement begins on its own line, and what belongs to it is indented.
 *
 * @param lines the lines that may change, from 1
 * @returns the whole source of each mutant
 */
export function changeSteps(source: string, lines: ReadonlySet<number>, emptyStep: string): string[] {
  const rows = source.split('\n');
  const mutants: string[] = [];
  const replace = (from: number, to: number, by: readonly string[]) =>
    mutants.push([...rows.slice(0, from), ...by, ...rows.slice(to)].join('\n'));
  for (let start = 0; start < rows.length; start++) {
    const row = rows[start]!;
    if (lines.has(start + 1) && /\bawait /.test(row)) {
      replace(start, start + 1, [row.replace(/\bawait /, '')]);
    }
    if (!isStep(rows, start, lines)) continue;
    const end = endOfStep(rows, start);
    replace(start, end, [' '.repeat(indentOf(row)) + emptyStep]);
    if (!isStep(rows, end, lines) || indentOf(rows[end]!) !== indentOf(row)) continue;
    const next = endOfStep(rows, end);
    // The order of two steps rarely matters if nothing else can happen between them.
    if (waits(rows.slice(start, end)) === waits(rows.slice(end, next))) continue;
    replace(start, next, [...rows.slice(end, next), ...rows.slice(start, end)]);
  }
  return mutants;
}

/** A change to the line `line` (from 1). `mistake` begins with that line's text, and `source` is the whole mutant. */
export interface Change {
  line: number;
  mistake: string;
  source: string;
}

/**
 * Mutants with a mistake in their blocks, in either language: a block's last step comes after it, the step after a block
 * is inside it, or a loop runs only once. Like `changeSteps`, it needs formatted code.
 */
export function changeBlocks(source: string, lines: ReadonlySet<number>): Change[] {
  const rows = source.split('\n');
  const changes: Change[] = [];
  const add = (index: number, mistake: string, from: number, to: number, by: readonly string[]) => {
    if (!lines.has(index + 1)) return;
    const changed = rows.toSpliced(from, to - from, ...by).join('\n');
    changes.push({ line: index + 1, mistake: `${rows[index]!.trim()} → ${mistake}`, source: changed });
  };
  for (const [start, row] of rows.entries()) {
    if (!OPENS_BLOCK.test(row)) continue;
    const end = endOfStep(rows, start);
    const block = lastBlock(rows, start, end);
    if (!block) {
      if (IS_LOOP.test(row) && rows[end - 1]!.endsWith(';'))
        add(start, 'runs once', start, end, [withBreak(rows.slice(start, end).join('\n'))]);
      continue;
    }
    const { steps, indent, closing } = block;
    const last = steps.at(-1)!;
    const blockEnd = end - closing.length;
    const moved = indented(rows.slice(last, blockEnd), indentOf(row));
    const needsLoop = IS_LOOP.test(row) && /\b(break|continue)\b/.test(moved.join('\n'));
    if (steps.length > 1 && !needsLoop)
      add(last, `after the block of ${row.trim()}`, last, end, [...closing, ...moved]);
    // Nothing runs after a jump, so a step there would just be missing.
    if (JUMPS.test(rows[last]!)) continue;
    if (IS_LOOP.test(row)) add(start, 'runs once', blockEnd, blockEnd, [`${' '.repeat(indent)}break`]);
    if (!isStep(rows, end, lines) || indentOf(rows[end]!) !== indentOf(row)) continue;
    const next = endOfStep(rows, end);
    add(end, `inside the block of ${row.trim()}`, blockEnd, next, [
      ...indented(rows.slice(end, next), indent),
      ...closing,
    ]);
  }
  return changes;
}

/**
 * A statement's last block, such as its `else`: where each step begins, how far they're indented, and the closing brace,
 * which Python doesn't have. Undefined for a TypeScript statement without braces.
 */
function lastBlock(rows: readonly string[], start: number, end: number) {
  const outer = indentOf(rows[start]!);
  const closing = rows[end - 1]!.trim() === '}' ? [rows[end - 1]!] : [];
  const blockEnd = end - closing.length;
  const header = rows.findLastIndex((row, index) => index < blockEnd && indentOf(row) === outer);
  if (!/[{:]$/.test(rows[header]!)) return undefined;
  const steps: number[] = [];
  for (let step = header + 1; step < blockEnd; step = endOfStep(rows, step))
    if (!NO_STEP.test(rows[step]!)) steps.push(step);
  return steps.length > 0 ? { steps, indent: indentOf(rows[steps[0]!]!), closing } : undefined;
}

/** Turns `for (...) step;` into `for (...) { step; break; }`. */
function withBreak(loop: string): string {
  let depth = 0;
  for (const { 0: parenthesis, index } of loop.matchAll(/[()]/g)) {
    depth += parenthesis === '(' ? 1 : -1;
    if (depth === 0) return `${loop.slice(0, index + 1)} {${loop.slice(index + 1)} break; }`;
  }
  throw new Error(`This loop has no condition: ${loop}`);
}

/** A step's lines, moved so that the first one has this indentation. */
function indented(step: readonly string[], indent: number): string[] {
  return step.map((row) => ' '.repeat(indent) + row.slice(indentOf(step[0]!)));
}

function isStep(rows: readonly string[], index: number, lines: ReadonlySet<number>): boolean {
  const row = rows[index];
  if (row === undefined || !lines.has(index + 1) || NO_STEP.test(row) || CONTINUES.test(row)) return false;
  return !OPENS_LIST.test(rows[index - 1] ?? '');
}

function waits(rows: readonly string[]): boolean {
  return rows.some((row) => /\bawait\b/.test(row));
}

/** The index of the line after the statement. */
function endOfStep(rows: readonly string[], start: number): number {
  const indent = indentOf(rows[start]!);
  let end = start + 1;
  while (end < rows.length && (indentOf(rows[end]!) > indent || isContinued(rows[end]!, indent))) end += 1;
  return end;
}

function isContinued(row: string, indent: number): boolean {
  return indentOf(row) === indent && CONTINUES.test(row);
}

/** The number of spaces before the text. An empty line has none. */
function indentOf(row: string): number {
  return Math.max(0, row.search(/\S/));
}
