export function reject(name: string, expected: string): never {
  console.error(`${name} must be ${expected}.`);
  process.exit(2);
}

export function text(name: string, fallback?: string): string {
  return process.env[name] || (fallback ?? reject(name, 'set'));
}

export function whole(name: string, fallback?: number, min = 1, max = Number.MAX_SAFE_INTEGER): number {
  const raw = text(name, fallback?.toString());
  const ok = /^-?\d+$/.test(raw) && Number(raw) >= min && Number(raw) <= max;
  return ok ? Number(raw) : reject(name, `a whole number from ${min} to ${max}`);
}

function peer(pair: string): [string, string] {
  const [, id, url] = /^([^=]+)=(http:\/\/.+?)\/?$/.exec(pair.trim()) ?? [];
  return id && url && URL.canParse(url) ? [id, url] : reject('PEERS', 'a list of id=url pairs');
}

export const ID = text('NODE_ID');
export const HOST = text('HOST');
export const PORT = whole('PORT', undefined, 1, 65535);
export const DATA_DIR = text('DATA_DIR');
export const PEERS = new Map(text('PEERS', '').split(',').filter(Boolean).map(peer));
export const CLUSTER_ID = text('CLUSTER_ID', '');
