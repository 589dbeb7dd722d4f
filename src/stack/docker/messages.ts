/** One message of the engine's response to a pull, an import, or a build. */
export interface EngineMessage {
  /** A layer's id, or what `aux` contains. */
  id?: string;
  status?: string;
  /** In bytes, while a layer is being downloaded. */
  progressDetail?: { current?: number; total?: number };
  /** What a build prints, unless BuildKit runs it. */
  stream?: string;
  aux?: unknown;
  errorDetail?: { message?: string };
  /** Deprecated since version 1.48 of the engine's API. */
  error?: string;
}

/** The engine accepted a request, and reported later that it had failed. */
export class OperationFailed extends Error {}

/**
 * Reads such a response as it arrives: one JSON object per line.
 * @throws OperationFailed with the engine's words
 */
export async function* readMessages(response: NodeJS.ReadableStream): AsyncGenerator<EngineMessage> {
  let rest = '';
  for await (const chunk of response.setEncoding('utf8')) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) if (line.trim() !== '') yield parse(line);
  }
  if (rest.trim() !== '') yield parse(rest);
}

function parse(line: string): EngineMessage {
  const message = JSON.parse(line) as EngineMessage;
  const { errorDetail, error } = message;
  if (errorDetail || error) throw new OperationFailed(errorDetail?.message || error || 'unknown error');
  return message;
}
