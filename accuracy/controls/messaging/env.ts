// Settings are read on import, so a bad one stops the node before it opens a port.

function badSetting(name: string, expected: string): never {
  console.error(`${name} must be ${expected}.`);
  process.exit(2);
}

function required(name: string): string {
  return process.env[name] || badSetting(name, 'set');
}

function whole(
  name: string,
  fallback: number | undefined,
  min: number,
  max = Number.MAX_SAFE_INTEGER,
): number {
  const raw = process.env[name] || String(fallback);
  const value = /^[-+]?\d+$/.test(raw) ? Number(raw) : Number.NaN;
  return value >= min && value <= max ? value : badSetting(name, `a whole number from ${min} to ${max}`);
}

function peer(entry: string): [string, string] {
  const [, name, url] = /^([^=]+)=(https?:\/\/.+?)\/*$/.exec(entry.trim()) ?? [];
  return name && url && URL.canParse(url) ? [name, url] : badSetting('PEERS', 'a list of name=url pairs');
}

export const env = {
  id: required('NODE_ID'),
  host: required('HOST'),
  port: whole('PORT', undefined, 1, 65_535),
  dataDir: required('DATA_DIR'),
  peers: new Map(process.env.PEERS ? process.env.PEERS.split(',').map(peer) : []),
  cluster: process.env.CLUSTER_ID ?? '',
  skewMs: whole('CLOCK_SKEW_MS', 0, Number.MIN_SAFE_INTEGER),
  attemptTimeoutMs: whole('ATTEMPT_TIMEOUT_MS', 300, 1),
  backoffBaseMs: whole('BACKOFF_BASE_MS', 50, 1),
  backoffMaxMs: whole('BACKOFF_MAX_MS', 1000, 1),
};
