import { type ParsedMessage, resultWords, type Summary } from '../exchange.ts';
import { type Held, heldWords } from './held.ts';

/** What the nodes of session 3 say to each other: `POST /_replica/write`. */
export function replicaSummary({ path, asked, told }: ParsedMessage): Summary {
  const { key, entry, entries, step } = asked;
  const refused = told.error as string | undefined;
  switch (path.split('/').at(-1)) {
    case 'read':
      return { request: `${key}?`, response: refused ?? (told.entry ? heldWords(told.entry) : 'nothing') };
    case 'write':
      return { request: heldWords(entry), response: refused ?? 'stored' };
    case 'copy':
      return { request: (entries as Held[]).map(({ key }) => key).join(', '), response: refused ?? 'stored' };
    case 'ring':
      return { request: `ring: ${step}`, response: refused ?? 'ok' };
    default:
      return { request: '', response: '' };
  }
}

/** `ring node1 node2`: how a client changes the ring. */
export function ringSummary(exchange: ParsedMessage): Summary {
  const { asked, told } = exchange;
  const { nodes = [] } = asked;
  return { request: `ring ${nodes.join(' ')}`, response: resultWords(exchange, `${told.moved} moved`) };
}
