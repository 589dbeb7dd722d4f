import protobuf from 'protobufjs';
import type { EngineMessage } from './messages.ts';

/** The line of a Dockerfile at which a build stopped. Both fields are empty if it didn't get that far. */
export interface FailedStep {
  /** `RUN ["go", "build"]` */
  instruction: string;
  output: string;
}

/** The fields that dsc reads of BuildKit's `StatusResponse` (control.proto). A vertex is a step. */
const STATUS_SCHEMA = `syntax = "proto3";
  message Status { repeated Vertex vertexes = 1; repeated Log logs = 3; }
  message Vertex { string digest = 1; string name = 3; string error = 7; }
  message Log { string vertex = 1; bytes text = 4; }`;

interface Status {
  vertexes: { digest: string; name: string; error: string }[];
  logs: { vertex: string; text: Uint8Array }[];
}

/** Finds that line in the messages of a failed build. */
export function findFailedStep(messages: readonly EngineMessage[]): FailedStep {
  const traces = messages.filter(({ id }) => id === 'moby.buildkit.trace');
  return traces.length > 0 ? inBuildKitTraces(traces) : inPlainOutput(messages);
}

function inBuildKitTraces(traces: readonly EngineMessage[]): FailedStep {
  const type = protobuf.parse(STATUS_SCHEMA).root.lookupType('Status');
  const statuses = traces.map(
    ({ aux }) => type.decode(Buffer.from(String(aux), 'base64')) as unknown as Status,
  );
  // Stages run in parallel, and a failure in one cancels the others.
  const failed = statuses
    .flatMap(({ vertexes }) => vertexes)
    .find(({ error }) => error && !error.includes('context canceled'));
  const logs = statuses.flatMap(({ logs }) => logs).filter(({ vertex }) => vertex === failed?.digest);
  return {
    instruction: failed?.name.replace(/^\[.*?\] /, '') ?? '',
    output: Buffer.concat(logs.map(({ text }) => text)).toString(),
  };
}

/** Podman begins each step with a line like `[1/2] STEP 5/9: RUN ...`. */
function inPlainOutput(messages: readonly EngineMessage[]): FailedStep {
  const all = messages.map(({ stream }) => stream ?? '').join('');
  const [, ...steps] = all.split(/^(?:\[\S+\] )?STEP \d+\/\d+: /m);
  const [instruction = '', ...output] = (steps.at(-1) ?? '').split('\n');
  return { instruction, output: output.join('\n') };
}
