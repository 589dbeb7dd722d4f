import { type ParsedMessage, resultWords, type Summary } from '../exchange.ts';

/** `add 1, id 9a61`: what one message node sends another. All copies of a message have the same id. */
export function messageSummary({ asked, told }: ParsedMessage): Summary {
  return {
    request: `${contentOf(asked)}, id ${String(asked.id).slice(0, 4)}`,
    response: told.error ?? replyIn(told),
  };
}

/** `add 1 to node2`: what a client asks a message node to send. */
export function sendSummary(exchange: ParsedMessage): Summary {
  const { asked, told } = exchange;
  return { request: `${contentOf(asked)} to ${asked.to}`, response: resultWords(exchange, replyIn(told)) };
}

function contentOf({ type, data }: ParsedMessage['asked']): string {
  return type === 'add' ? `add ${data?.n}` : String(type);
}

function replyIn({ reply }: ParsedMessage['told']): string {
  const counter = reply?.counter;
  return counter === undefined ? '' : `counter ${counter}`;
}
