import { setTimeout as sleep } from 'node:timers/promises';
import { HttpError } from './http-error.ts';
import type { HttpAnswer, HttpRequest } from './http-server.ts';

/** How long to wait before looking again who leads. */
const PAUSE_MS = 100;

/** The ways in which a node can serve a read. */
export interface Reader {
  /** Resolves to undefined if only the leader can respond. */
  readHere(request: HttpRequest): Promise<HttpAnswer | undefined>;
  /** Asks the leader, once. Throws HttpError 503 or 504. */
  forward(request: HttpRequest): Promise<HttpAnswer>;
  /** null while no leader is known. */
  leader(): string | null;
  timeoutMs: number;
}

/**
 * Serves a read, and waits for the next leader if this one is gone. That may be this very node. A read
 * changes nothing, so unlike a write, it's safe to repeat.
 *
 * @throws HttpError 503 `no_leader` if no leader has responded in time
 */
export async function retryRead(reader: Reader, request: HttpRequest): Promise<HttpAnswer> {
  // Only the node that the client has asked tries again.
  if (request.headers['x-forwarded-by'] !== undefined)
    return (await reader.readHere(request)) ?? reader.forward(request);
  const deadline = performance.now() + reader.timeoutMs;
  while (performance.now() < deadline) {
    const answer = (await reader.readHere(request)) ?? (await askLeader(reader, request, deadline));
    if (answer !== undefined) return answer;
    await sleep(PAUSE_MS);
  }
  throw new HttpError(503, 'no_leader', 'No leader has responded in time.');
}

/** Resolves to undefined if the leader refuses, or has been replaced, or stays silent until the deadline. */
async function askLeader(reader: Reader, request: HttpRequest, deadline: number) {
  const leader = reader.leader();
  const attempt = tryToForward(reader, request);
  while (reader.leader() === leader && performance.now() < deadline) {
    const outcome = await Promise.race([attempt, sleep(PAUSE_MS, 'silent' as const)]);
    if (outcome !== 'silent') return outcome;
  }
  return undefined;
}

async function tryToForward(reader: Reader, request: HttpRequest): Promise<HttpAnswer | undefined> {
  try {
    const answer = await reader.forward(request);
    return answer.status === 503 ? undefined : answer;
  } catch (error) {
    if (error instanceof HttpError) return undefined;
    throw error;
  }
}
