/** A line of source code as a runtime prints it, with the underlined part. */
interface Underlined {
  /** Without indentation, because Python changes it. */
  text: string;
  /** Where the underlined part starts in `text`, from 0. */
  from: number;
  width: number;
}

export interface PrintedPlace {
  /** An absolute path or a file URL, on this machine or in a container. */
  file: string;
  /** From 1. */
  line: number;
  /** From 1. Missing if the runtime underlines a part, or names only the line. */
  column?: number;
  underlined?: Underlined;
}

/** An error as a runtime printed it. */
export interface PrintedError {
  /** `SyntaxError` */
  name: string;
  message: string;
  /** Node's error code, such as `ERR_MODULE_NOT_FOUND`. */
  code?: string;
  /** The innermost place in the node's own code, if there's one. */
  place?: PrintedPlace;
  /** All places in that code, innermost first. */
  frames: PrintedPlace[];
  /** The indexes of its first line, and of the line after its last. */
  lines: [from: number, to: number];
}

/** Whether a path in the output belongs to the node's own code. */
export type IsOwn = (path: string) => boolean;

/**
 * Finds the first error that Node.js or Python printed. Prefers errors with a place in the node's own code.
 * @param lines oldest first
 */
export function findError(lines: readonly string[], isOwn: IsOwn): PrintedError | undefined {
  const errors = findErrors(lines, isOwn);
  return errors.find(({ place }) => place) ?? errors[0];
}

/** All errors that Node.js or Python printed. They and the lines are oldest first. */
export function findErrors(lines: readonly string[], isOwn: IsOwn): PrintedError[] {
  return [...nodeErrors(lines, isOwn), ...pythonErrors(lines, isOwn)];
}

/** The lines that belong to no error. */
export function withoutErrors(lines: readonly string[]): string[] {
  const kept: (string | undefined)[] = [...lines];
  for (const error of findErrors(lines, () => false)) kept.fill(undefined, ...error.lines);
  for (const [index, line] of lines.entries()) {
    // Above an uncaught error, Node can print a line of its own source code, and a caret.
    if (/^node:\S+:\d+$/.test(line)) kept.fill(undefined, index, index + 3);
  }
  return kept.filter((line) => line !== undefined).filter((line) => !/^Node\.js v\d/.test(line));
}

/** `    at async main (file:///course/main.ts:18:29)`, with or without parentheses. */
const NODE_FRAME = /^\s+at (?:.* \()?(?:async )?(.+?):(\d+):(\d+)\)?(?: \{)?$/;
const NODE_STACK = /^\s+at /;
/** `SyntaxError [ERR_INVALID_TYPESCRIPT_SYNTAX]: Expression expected` */
const NODE_ERROR = /^(?:Uncaught )?([A-Za-z_$][\w$]*)(?: \[(\w+)\])?(?:: (.*))?$/;
/** `file:///course/main.ts:18`, on a line of its own above the source code. */
const NODE_PLACE = /^((?:file:|[a-zA-Z]:)?[\\/].+):(\d+)$/;
/** The maximum number of lines in a message, or in the source code above it. */
const MAX_LINES_ABOVE = 12;

function* nodeErrors(lines: readonly string[], isOwn: IsOwn): Generator<PrintedError> {
  let earlier = 0;
  for (let index = 1; index < lines.length; index++) {
    if (!NODE_STACK.test(lines[index]!)) continue;
    let end = index;
    while (end < lines.length && /^\s+(at |\.\.\. )/.test(lines[end]!)) end++;
    const header = headerAbove(lines, index, earlier);
    if (header !== undefined) {
      const [, name = '', code, message = ''] = NODE_ERROR.exec(lines[header]!)!;
      const above = sourceAbove(lines, header, earlier);
      const stack = ownFrames(lines.slice(index, end), isOwn);
      const place = placeInSource(lines.slice(above, header), isOwn) ?? stack[0];
      const frames = stack.length > 0 || !place ? stack : [place];
      // An error's own fields follow its stack trace.
      const last = lines[end - 1]!.endsWith(' {') ? Math.max(end, lines.indexOf('}', end) + 1) : end;
      yield { name, message, frames, lines: [above, last], ...(code && { code }), ...(place && { place }) };
    }
    earlier = end;
    index = end;
  }
}

/** The first line of an error's message. If the message has only one line, it's right above the stack. */
function headerAbove(lines: readonly string[], stack: number, earlier: number): number | undefined {
  for (let index = stack - 1; index >= Math.max(earlier, stack - MAX_LINES_ABOVE); index--) {
    const [, name = ''] = NODE_ERROR.exec(lines[index]!) ?? [];
    if (/(Error|Exception)$/.test(name) || (index === stack - 1 && name !== '')) return index;
  }
  return undefined;
}

/** Node prints the place and the source code above syntax errors and uncaught errors. @returns where that begins */
function sourceAbove(lines: readonly string[], header: number, earlier: number): number {
  for (let index = header - 1; index >= Math.max(earlier, header - MAX_LINES_ABOVE); index--) {
    if (NODE_PLACE.test(lines[index]!)) return index;
  }
  return header;
}

function placeInSource([first = '', ...below]: readonly string[], isOwn: IsOwn): PrintedPlace | undefined {
  const [, file = '', line] = NODE_PLACE.exec(first) ?? [];
  if (line === undefined || !isOwn(file)) return undefined;
  const underline = below.findIndex((text) => /^\s*\^+\s*$/.test(text));
  const underlined = underline > 0 ? underlinedPart(below[underline - 1]!, below[underline]!) : undefined;
  return { file, line: Number(line), ...(underlined && { underlined }) };
}

function ownFrames(stack: readonly string[], isOwn: IsOwn): PrintedPlace[] {
  // A module couldn't be loaded. The stack shows only what imported the first module.
  if (stack[0]?.includes('node:internal/modules/')) return [];
  return stack.flatMap((frame) => {
    const [, file = '', line, column] = NODE_FRAME.exec(frame) ?? [];
    return line !== undefined && isOwn(file) ? { file, line: Number(line), column: Number(column) } : [];
  });
}

const PYTHON_FRAME = /^\s+File "(.+)", line (\d+)/;
/** `json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)` */
const PYTHON_ERROR = /^([A-Za-z_][\w.]*)(?:: (.*))?$/;
/** Separates the traceback of an error from that of the error it caused, which is the one to report. */
const LED_TO = /^(The above exception was the direct cause|During handling of the above exception)/;

function* pythonErrors(lines: readonly string[], isOwn: IsOwn): Generator<PrintedError> {
  const plain = lines.map(ungrouped);
  let frames: PrintedPlace[] = [];
  let inTraceback = false;
  /** The first line of the current error, or of the one that led to it. */
  let from: number | undefined;
  let group: PrintedError | undefined;
  for (const [index, text] of plain.entries()) {
    const [, file = '', line] = PYTHON_FRAME.exec(text) ?? [];
    if (line !== undefined) {
      inTraceback = true;
      from ??= plain[index - 1]?.includes('Traceback (most recent') ? index - 1 : index;
      const underline = /^\s+[~^][~^ ]*$/.exec(plain[index + 2] ?? '')?.[0];
      const underlined = underline && underlinedPart(plain[index + 1]!, underline);
      if (isOwn(file)) frames.unshift({ file, line: Number(line), ...(underlined && { underlined }) });
      continue;
    }
    const [, name = '', message = ''] = (inTraceback && PYTHON_ERROR.exec(text)) || [];
    if (name === '') continue;
    const error: PrintedError = { name: name.split('.').at(-1)!, message, frames, lines: [from!, index + 1] };
    if (frames[0]) error.place = frames[0];
    const next = plain.slice(index + 1).find((later) => later.trim() !== '') ?? '';
    // The members of an exception group follow, and say more than the group does.
    if (next.startsWith('+-+')) group ??= error;
    else if (!LED_TO.test(next)) {
      yield error;
      from = undefined;
    }
    inTraceback = false;
    frames = [];
  }
  if (group) yield group;
}

/** Removes the frame that Python draws around exception groups. */
function ungrouped(line: string): string {
  return line.replace(/^ +\| ?/, '').replace(/^ +\+/, '+');
}

/** @param underline `^` and `~`. Both count, because a call has its carets only below the arguments. */
function underlinedPart(source: string, underline: string): Underlined {
  const indentation = source.length - source.trimStart().length;
  const marks = underline.trim();
  return {
    text: source.trim(),
    from: underline.indexOf(marks) - indentation,
    width: marks.length,
  };
}
