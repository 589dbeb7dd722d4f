import { once } from 'node:events';
import { createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { portIsFree } from '../../../../src/stack/port-probes.ts';
import { freePorts } from '../../../../src/stack/ports.ts';

// The ports in this file are between those of the tests' nodes (own-ports.ts) and those of outgoing
// connections.

afterEach(() => vi.unstubAllEnvs());

test("ports come from the range in DSC_PORTS, and none is returned twice, even if it's still free", async () => {
  vi.stubEnv('DSC_PORTS', '32400-32403');
  const given = [...(await freePorts(2)), ...(await freePorts(2))];
  expect(given.toSorted()).toEqual([32_400, 32_401, 32_402, 32_403]);
  await expect(freePorts(1)).rejects.toMatchObject({ code: 'no-free-port' });
});

const addresses = Object.values(networkInterfaces()).flatMap((list) => list?.map(({ address }) => address));

test.for([
  ['127.0.0.1', 32_410],
  ['::1', 32_412],
] as const)("a port that a program uses at %s isn't returned", async ([host, port], { skip }) => {
  skip(!addresses.includes(host), 'IPv6 is turned off, as in many containers');
  vi.stubEnv('DSC_PORTS', `${port}-${port + 1}`);
  const server = createServer().listen(port, host);
  await once(server, 'listening');
  try {
    expect(await freePorts(1)).toEqual([port + 1]);
  } finally {
    server.close();
  }
});

test("testing a port doesn't keep a program from listening on it", async () => {
  let looking = true;
  const look = async () => {
    while (looking) await portIsFree(32_414);
  };
  const looks = Promise.all([look(), look(), look()]);
  for (let round = 0; round < 300; round++) {
    const server = createServer().listen(32_414, '127.0.0.1');
    await once(server, 'listening');
    await once(server.close(), 'close');
  }
  looking = false;
  await looks;
});

test.each(['', 'x', '1-2', '30000', '30001-30000', '60000-70000'])('the range %j', async (range) => {
  vi.stubEnv('DSC_PORTS', range);
  if (range === '') expect((await freePorts(1))[0]).toBeGreaterThanOrEqual(20_000);
  else await expect(freePorts(1)).rejects.toMatchObject({ code: 'bad-ports' });
});
