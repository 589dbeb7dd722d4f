import { type Exchange, type Gist, resultWords } from '../exchange.ts';

/** `soup`: the task that a producer sends. */
export function taskGist(exchange: Exchange): Gist {
  return { request: `task ${exchange.asked.id ?? ''}`.trim(), response: resultWords(exchange) };
}

/** `a task?`, and then `soup:1`, the lease. */
export function leaseGist({ told }: Exchange): Gist {
  return { request: 'a task?', response: told.leaseId ?? '' };
}

/** `soup:1 complete`: what a worker reports about its lease. */
export function reportGist(exchange: Exchange): Gist {
  const { path, asked } = exchange;
  return { request: `${asked.leaseId} ${path.split('/').at(-1)}`, response: resultWords(exchange) };
}
