import type { CodeError } from './code-error.ts';

/** Why a node didn't start. Plain JSON. */
export interface StartFailure {
  node: string;
  /** Set if dsc stopped waiting only because the node took too long. */
  late?: true;
  /** Set if the code doesn't compile. Then `node` stands for all nodes, and `printed` is the compiler's output. */
  isBuild?: true;
  /** What's wrong, as a phrase that follows the node's name: `is running, but isn't responding`. */
  what: string;
  /** The error in its code, if it printed one. */
  error?: CodeError;
  /** Set if it exited without printing anything. Then `error` only points to a line that might have made it exit. */
  isSilentExit?: true;
  /** For a running node: dsc's request, and the response. */
  healthCheck?: { request: string; reason: string; responded?: boolean };
  /** Set if nothing went wrong in the program: it just ended, or has no route for /health yet. */
  isMissing?: true;
  /** Set if its memory limit killed it. Then `error` only says where it was stuck. */
  isOutOfMemory?: true;
  /** Set if dsc has stopped it, because it listens on every interface. */
  isExposed?: true;
  /** Set if the node's earlier data or settings could be the cause. */
  hadEarlierData?: true;
  /** A sentence that applies only to this node: where it was told to listen, or how much it prints. */
  detail?: string;
  /** The last lines it printed, besides that error. */
  printed?: string[];
  /** What to do, for common mistakes. */
  fix?: string;
}

/** A failure that several nodes share. */
export interface FoldedFailure {
  failure: StartFailure;
  /** The other nodes with the same failure. */
  others: string[];
}

/** Whether the node stopped at an error in its code, so that it doesn't matter which node it is. */
export function isLoadFailure(failure: StartFailure): boolean {
  const { error, healthCheck, isSilentExit, isOutOfMemory, hadEarlierData } = failure;
  return error !== undefined && !healthCheck && !isSilentExit && !isOutOfMemory && !hadEarlierData;
}

/** Errors in a program's text. In Node, parsing damaged JSON throws a SyntaxError, too. */
const IN_TEXT = /^(Syntax|Indentation|Tab|Import|ModuleNotFound|Name|Reference)Error: (?!.*\bJSON\b)/s;

/** Whether the node would have failed with any data. */
export function isDueToCode({ error, isExposed }: StartFailure): boolean {
  if (isExposed) return true;
  return error !== undefined && (IN_TEXT.test(error.message) || error.fix !== undefined);
}

/** An error and its place in one line. */
export function describeCodeError({ place, message }: CodeError): string {
  return place ? `${place.name}:${place.line}:${place.column}: ${message}` : message;
}

/** Merges identical failures. Nodes run the same code, so they usually fail in the same way. */
export function foldFailures(failures: readonly StartFailure[]): FoldedFailure[] {
  const folded = new Map<string, FoldedFailure>();
  for (const failure of failures) {
    const { what, error, healthCheck, printed } = failure;
    const key = JSON.stringify([what, error, healthCheck?.reason, error ? [] : printed]);
    const same = folded.get(key);
    if (same) same.others.push(failure.node);
    else folded.set(key, { failure, others: [] });
  }
  return [...folded.values()];
}
