/** What a node of the store has for a key. */
export interface Held {
  key: string;
  value: unknown;
  version: number;
}

/** `roof=slate` */
export function heldWords({ key, value }: Pick<Held, 'key' | 'value'>): string {
  return `${key}=${typeof value === 'string' ? value : JSON.stringify(value)}`;
}
