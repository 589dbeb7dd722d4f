// How the workers and the producer talk to the broker.

import { randomUUID } from 'node:crypto';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { badSetting, env } from './env.ts';
import { backoff, pause } from './time.ts';

type Reply = { status: number; body: string };

const broker = new URL(env.peers.get('broker') ?? badSetting('PEERS', 'a list that includes broker'));

async function post(path: string, body: object, signal: AbortSignal): Promise<Reply> {
  const headers = {
    'Content-Type': 'application/json',
    'X-Cluster-Id': env.cluster,
    'X-Message-Id': randomUUID(),
    'X-Message-From': env.id,
  };
  // Unlike fetch, node:http leaves the path alone, even for a task named "..".
  const options = { method: 'POST', path: broker.pathname.replace(/\/$/, '') + path, headers, signal };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(broker, options, resolve).on('error', reject).end(JSON.stringify(body));
  });
  return { status: response.statusCode ?? 500, body: await text(response) };
}

/** Repeats a request until the broker gives a final answer. Returns undefined if `cancel` aborts first. */
export async function insist(
  path: string,
  body: object,
  cancel: AbortSignal,
  timeoutMs = 1000,
): Promise<Reply | undefined> {
  for (let failures = 1; !cancel.aborted; failures++) {
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), timeoutMs);
    const reply = await post(path, body, AbortSignal.any([cancel, timeout.signal])).catch(() => undefined);
    clearTimeout(timer);
    if (reply && reply.status < 500) return reply;
    await pause(backoff(failures, 80, 2000), cancel);
  }
  return undefined;
}
