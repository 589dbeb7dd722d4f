// One map is both the inbox and the memory of replies, because a Map keeps its insertion order.

import { setTimeout as sleep } from 'node:timers/promises';
import { env } from './env.ts';
import { badField, type Fields, number, present, problem, text } from './web.ts';

const REMEMBERED = 12_000;
const LONGEST_TIMER_MS = 2 ** 31 - 1;

const handled = new Map<string, { entry: Fields; reply: unknown }>();
let counter = 0;

function add(n: number): Fields {
  if (!Number.isFinite(counter + n)) badField('n', 'small enough for the counter to stay a JSON number');
  counter += n;
  return { counter };
}

async function slow(ms: number): Promise<Fields> {
  for (let left = ms; left > 0; left -= LONGEST_TIMER_MS) await sleep(Math.min(left, LONGEST_TIMER_MS));
  return { ms };
}

/** Returns the reply or a promise of it. A refusal is thrown synchronously, so it's never remembered. */
function handle(type: string, data: unknown): unknown {
  if (type === 'echo') return data;
  if (type === 'add') return add(number(data, 'n'));
  if (type === 'slow') return slow(number(data, 'ms', 0));
  throw problem(400, 'unknown_type', `There's no message type "${type}".`);
}

function forgetOldest(): void {
  for (const id of handled.keys()) {
    if (handled.size <= REMEMBERED) return;
    handled.delete(id);
  }
}

export async function receive(body: Fields): Promise<Response> {
  const [id, type, from, to] = [text(body, 'id'), text(body, 'type'), text(body, 'from'), text(body, 'to')];
  const data = present(body, 'data');
  if (to !== env.id) return problem(400, 'wrong_node', `This is ${env.id}, not ${to}.`);
  const record = handled.get(id) ?? {
    entry: { id, type, from, data, receivedAt: Date.now() + env.skewMs },
    reply: handle(type, data),
  };
  handled.set(id, record);
  forgetOldest();
  return Response.json({ id, from: env.id, reply: await record.reply });
}

export function inbox(): Fields[] {
  return Array.from(handled.values(), ({ entry }) => entry);
}
