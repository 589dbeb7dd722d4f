function reject(name: string, expected: string): never {
  console.error(`${name} must be ${expected}.`);
  process.exit(2);
}

function text(name: string, fallback?: string): string {
  return process.env[name] || (fallback ?? reject(name, 'set'));
}

function whole(name: string, fallback?: number, min = 1, max = Number.MAX_SAFE_INTEGER): number {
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
export const HEARTBEAT_MS = whole('HEARTBEAT_MS', 100);
export const ELECTION_MIN_MS = whole('ELECTION_MIN_MS', 500);
export const ELECTION_MAX_MS = whole('ELECTION_MAX_MS', 1000, ELECTION_MIN_MS);
export const RPC_TIMEOUT_MS = whole('RPC_TIMEOUT_MS', 500);
export const REQUEST_TIMEOUT_MS = whole('REQUEST_TIMEOUT_MS', 2000);
export const SESSION_WAIT_MS = whole('SESSION_WAIT_MS', 300);

// This node never records the time of day, but a malformed setting still has to stop it.
whole('CLOCK_SKEW_MS', 0, Number.MIN_SAFE_INTEGER);
