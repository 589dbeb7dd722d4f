import { SourceMap } from 'node:module';
import { join, sep } from 'node:path';
import type { Place } from '../world/world.ts';
import type { Program } from './program.ts';

/** By the compiled program's name in stack traces. A map is read only when it's needed, because that takes a while. */
const programs = new Map<string, { program: Program; map?: SourceMap }>();

/** Makes stack traces from this program point to the learner's own files. */
export function mapStackTraces(program: Program): void {
  programs.set(program.file, { program });
  Error.prepareStackTrace = (error, calls) => {
    const lines = calls.map((call) => `\n    at ${describe(call)}`);
    return `${Error.prototype.toString.call(error)}${lines.join('')}`;
  };
}

/** The place in the learner's files that a line of the compiled program comes from. @param line from 1 */
export function placeIn(program: Program, line: number): Place | undefined {
  const endOfLine = Number.MAX_SAFE_INTEGER;
  const origin = findOrigin(mapOf(program), line, endOfLine);
  return origin && { file: origin.file, line: origin.line };
}

/** The program's calls that are running now, innermost first. They include those in its packages. */
export function currentPlaces(): Place[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.prepareStackTrace = (_error, calls) => calls;
  Error.stackTraceLimit = Number.POSITIVE_INFINITY;
  const calls = new Error().stack as unknown as NodeJS.CallSite[];
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return calls.flatMap((call) => originOf(call) ?? []).map(({ file, line }) => ({ file, line }));
}

/** The places in the learner's folder that an error came through, innermost first. */
export function placesOfError(error: unknown): Place[] {
  const folders = [...programs.values()].map(({ program }) => program.folder + sep);
  const places: Place[] = [];
  for (const [, path, line] of String((error as Error)?.stack).matchAll(
    /^ +at (?:\S+ \()?(.+\.[mc]?ts):(\d+):/gm,
  )) {
    const folder = folders.find((each) => path!.startsWith(each));
    const file = folder && path!.slice(folder.length).replaceAll(sep, '/');
    if (file && !file.includes('node_modules/')) places.push({ file, line: Number(line) });
  }
  return places;
}

/** Where a call is in the learner's files. Undefined for other code. */
function originOf(call: NodeJS.CallSite): (Place & { column: number; folder: string }) | undefined {
  const known = programs.get(call.getScriptNameOrSourceURL() ?? '');
  if (!known) return undefined;
  known.map ??= mapOf(known.program);
  const origin = findOrigin(known.map, call.getLineNumber() ?? 1, call.getColumnNumber() ?? 1);
  return origin && { ...origin, folder: known.program.folder };
}

function findOrigin(map: SourceMap, line: number, column: number): (Place & { column: number }) | undefined {
  const origin = map.findOrigin(line, column);
  if (!('fileName' in origin)) return undefined;
  return { file: origin.fileName, line: origin.lineNumber, column: origin.columnNumber };
}

function mapOf({ map }: Program): SourceMap {
  return new SourceMap(JSON.parse(map));
}

function describe(call: NodeJS.CallSite): string {
  const origin = originOf(call);
  if (!origin) return String(call);
  const place = `${join(origin.folder, origin.file)}:${origin.line}:${origin.column}`;
  const name = call.getFunctionName();
  return name ? `${name} (${place})` : place;
}
