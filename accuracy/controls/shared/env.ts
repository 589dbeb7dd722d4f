// Reads the settings that every node has, and exits if one is missing or malformed.

export function refuse(name: string, expected: string): never {
  console.error(`${name} must be ${expected}.`);
  process.exit(2);
}

function text(name: string): string {
  return process.env[name] || refuse(name, 'set');
}

export function whole(name: string, fallback: number, min = 1, max = Number.MAX_SAFE_INTEGER): number {
  const raw = process.env[name] || String(fallback);
  const value = Number(raw);
  if (!/^-?\d+$/.test(raw) || value < min || value > max)
    refuse(name, `a whole number from ${min} to ${max}`);
  return value;
}

function peer(pair: string): [string, URL] {
  const [, id, url] = /^([^=]+)=(http:\/\/.+)$/.exec(pair.trim()) ?? [];
  return id && url && URL.canParse(url) ? [id, new URL(url)] : refuse('PEERS', 'a list of name=URL pairs');
}

export const node = {
  id: text('NODE_ID'),
  host: text('HOST'),
  port: whole('PORT', Number.NaN, 1, 65535),
  dataDir: text('DATA_DIR'),
  peers: new Map(process.env.PEERS ? process.env.PEERS.split(',').map(peer) : []),
  clusterId: process.env.CLUSTER_ID ?? '',
  clockSkewMs: whole('CLOCK_SKEW_MS', 0, Number.MIN_SAFE_INTEGER),
};
