import { parse } from 'node:path';
import type { Service } from '../compose/model.ts';
import type { Health } from '../health.ts';
import type { ListenAddress, NodeState, Output, Runtime } from '../runtime.ts';
import { findCodeError } from './code-error.ts';
import { knownCause } from './known-causes.ts';
import { type CodePlace, firstMatchOf, OwnCode } from './own-code.ts';
import { withoutErrors } from './printed-error.ts';
import type { StartFailure } from './start-failure.ts';

/** How many of the last lines to search for an error, and how many to show if there's none. */
const MAX_LINES_READ = 2_000;
const MAX_PRINTED = 5;

export const USE_LESS_MEMORY = 'Keep less data in memory, or raise `mem_limit` in the Compose file.';

export interface StartingNode {
  runtime: Runtime;
  service: Service;
  /** Its URL as dsc sees it. */
  url: string;
  /** The address it was told to listen on. */
  configured: ListenAddress;
  /** What it has printed since it started. */
  output: Output;
}

/** What a running node does instead of responding correctly. */
export type Trouble = Pick<StartFailure, 'what' | 'detail'>;

/** Explains why a node exited, from its output and its code. */
export async function explainExit(
  node: Pick<StartingNode, 'service' | 'output'>,
  state: NodeState,
): Promise<StartFailure> {
  const { name } = node.service;
  const { lines, code, error } = await readOutput(node);
  const what = describeOutOfMemory(state);
  if (what) return { node: name, what, ...(error && { error }), fix: USE_LESS_MEMORY, isOutOfMemory: true };
  const printed = (error ? withoutErrors(lines) : lines).slice(-MAX_PRINTED);
  if (error) return { node: name, what: "didn't start", error, ...(printed.length > 0 && { printed }) };
  const how = `exited right after it started${describeExit(state)}`;
  const hasExitedCleanly = state.status === 'exited' && state.exitCode === 0;
  const exited: StartFailure = { node: name, what: how };
  if (hasExitedCleanly) exited.isMissing = true;
  if (printed.length === 0) {
    const place = code && (await exitIn(code));
    const call = place && { error: { message: 'This might have made it exit.', place } };
    return { ...exited, what: `${how}, and printed nothing`, isSilentExit: true, ...call };
  }
  const { fix } = code ? await knownCause(printed.at(-1)!, code, undefined) : {};
  return { ...exited, printed, ...(fix && { fix }) };
}

/** Explains why a running node isn't ready. @param trouble undefined if it's just taking too long */
export async function explainTrouble(
  node: StartingNode,
  health: Health & { ok: false },
  trouble: Trouble | undefined,
): Promise<StartFailure> {
  const { runtime, service, url } = node;
  const trace = health.responded ? undefined : await runtime.askWhereStuck?.(service.name);
  const { error } = await readOutput(trace?.length ? { service, output: async () => trace } : node);
  const detail = health.responded ? undefined : await describeListening(node);
  return {
    node: service.name,
    ...(detail && { detail }),
    ...(trouble ?? { what: "is running, but isn't responding", late: true }),
    healthCheck: {
      request: `GET ${url}/health`,
      reason: health.reason,
      ...(health.responded && { responded: true }),
    },
    ...(error && { error }),
    ...(health.responded && !error && { isMissing: true, fix: 'Respond with status 200 and a JSON object.' }),
  };
}

async function describeListening({ runtime, service, configured }: StartingNode): Promise<string> {
  const order = `It was told to use HOST=${configured.host} and PORT=${configured.port}`;
  const addresses = await runtime.listening(service.name);
  return addresses
    ? `${order}, and is listening on ${addresses.join(' and ') || 'no port at all'}.`
    : `${order}.`;
}

/** The node's output since it started, without trace lines, and the error in it. */
async function readOutput({ service, output }: Pick<StartingNode, 'service' | 'output'>) {
  const printed = (await output()).slice(-MAX_LINES_READ);
  const lines = printed.filter((line) => line.trim() !== '' && !line.startsWith('{"ts"'));
  const code = service.build && (await OwnCode.of(service.build));
  return { lines, code, error: code && (await findCodeError(lines, code)) };
}

/** A phrase that follows the node's name. Undefined unless its memory limit killed it. */
export function describeOutOfMemory(state: NodeState): string | undefined {
  if (state.status !== 'exited' || !state.exceededBytes) return undefined;
  return `was killed for using more than its ${Math.round(state.exceededBytes / 1024 ** 2)} MB (mem_limit)`;
}

/** How a node ended, to add to a sentence: ` (exit code 7)`, ` (SIGKILL)`. Empty if unknown. */
export function describeExit(state: NodeState): string {
  if (state.status === 'absent') return ' (it was removed)';
  if (state.status !== 'exited') return '';
  if (state.signal !== null) return ` (${state.signal})`;
  return state.exitCode === null ? '' : ` (exit code ${state.exitCode})`;
}

/**
 * A node that exits without output usually called exit itself. Skips `main`, which always contains such a call, and
 * scripts that no other file mentions, because the node never loads those.
 */
async function exitIn(code: OwnCode): Promise<CodePlace | undefined> {
  const files = [...(await code.files('.ts')), ...(await code.files('.py'))];
  const lines = (await Promise.all(files.map((file) => code.lines(file)))).flat();
  const isMain = (file: string) => /^main\.\w+$/.test(code.within(file));
  const isMentioned = (file: string) => lines.some((line) => line.includes(parse(file).name));
  const modules = files.filter((file) => !isMain(file) && isMentioned(file));
  return code.search(modules, firstMatchOf(/\b(process\.exit|sys\.exit|os\._exit)\((.*?\))?/));
}
