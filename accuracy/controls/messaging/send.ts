import { setTimeout as sleep } from 'node:timers/promises';
import { env } from './env.ts';
import { type Fields, isObject, number, present, problem, text } from './web.ts';

const DAY_MS = 86_400_000;

type Outcome = { reply: unknown } | { refusal: Response } | undefined;

function* pauses(): Generator<number, never> {
  for (let ceiling = env.backoffBaseMs; ; ceiling *= 2) {
    ceiling = Math.min(ceiling, env.backoffMaxMs);
    yield Math.ceil((ceiling * (1 + Math.random())) / 2);
  }
}

function parse(raw: string): Fields {
  try {
    const body: unknown = JSON.parse(raw);
    return isObject(body) ? body : {};
  } catch {
    return {};
  }
}

function interpret(status: number, body: Fields): Outcome {
  if (status === 200 && 'reply' in body) return { reply: body.reply };
  if (status < 400 || status >= 500) return undefined;
  const error = typeof body.error === 'string' && body.error ? body.error : 'refused';
  const message = typeof body.message === 'string' ? body.message : 'The peer refused the message.';
  return { refusal: problem(status, error, message) };
}

/** Returns undefined if the attempt failed. The signal covers the response's body, too. */
async function attempt(url: string, envelope: string, timeoutMs: number): Promise<Outcome> {
  try {
    const response = await fetch(`${url}/message`, {
      method: 'POST',
      headers: {
        'Content-Type': 'application/json',
        'X-Cluster-Id': env.cluster,
        'X-Message-Id': crypto.randomUUID(),
        'X-Message-From': env.id,
      },
      body: envelope,
      redirect: 'manual',
      signal: AbortSignal.timeout(Math.ceil(timeoutMs)),
    });
    return interpret(response.status, parse(await response.text()));
  } catch {
    return undefined;
  }
}

async function deliver(url: string, id: string, envelope: string, deadlineMs: number): Promise<Response> {
  const deadline = performance.now() + deadlineMs;
  const left = () => deadline - performance.now();
  let attempts = 0;
  for (const pause of pauses()) {
    attempts += 1;
    const outcome = await attempt(url, envelope, Math.min(env.attemptTimeoutMs, left()));
    if (outcome) return 'refusal' in outcome ? outcome.refusal : Response.json({ id, ...outcome, attempts });
    if (pause >= left()) break;
    await sleep(pause);
    // A timer can fire late, for example if the node was frozen.
    if (left() <= 0) break;
  }
  return problem(504, 'timeout', 'The deadline has passed. The peer may have handled the message.', {
    id,
    attempts,
  });
}

export function send(body: Fields): Promise<Response> {
  const [to, type, data] = [text(body, 'to'), text(body, 'type'), present(body, 'data')];
  const deadlineMs = 'deadlineMs' in body ? Math.min(number(body, 'deadlineMs', 1), DAY_MS) : 5000;
  const url = env.peers.get(to);
  if (!url) throw problem(404, 'unknown_peer', `"${to}" isn't one of this node's peers.`);
  const id = crypto.randomUUID();
  return deliver(url, id, JSON.stringify({ id, type, from: env.id, to, data }), deadlineMs);
}
