import { type ParsedMessage, resultWords, type Summary } from '../exchange.ts';

/** `soup`: the task that a producer sends. */
export function taskSummary(exchange: ParsedMessage): Summary {
  return { request: `task ${exchange.asked.id ?? ''}`.trim(), response: resultWords(exchange) };
}

/** `a task?`, and then `soup:1`, the lease. */
export function leaseSummary({ told }: ParsedMessage): Summary {
  return { request: 'a task?', response: told.leaseId ?? '' };
}

/** `soup:1 complete`: what a worker reports about its lease. */
export function reportSummary(exchange: ParsedMessage): Summary {
  const { path, asked } = exchange;
  return { request: `${asked.leaseId} ${path.split('/').at(-1)}`, response: resultWords(exchange) };
}
