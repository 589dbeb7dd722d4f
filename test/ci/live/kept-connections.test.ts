import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { pythonEnvironment } from '../../../src/machine/python.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const REQUESTS = 20;

test.for(['typescript', 'python'])('a node in %s reuses its connections', async (language) => {
  const ports: unknown[] = [];
  const emptyBroker = createServer((request, response) => {
    // The worker asks again after each response, so the last request gets none.
    if (ports.push(request.socket.remotePort) < REQUESTS)
      request.resume().on('end', () => response.writeHead(204).end());
  });
  await once(emptyBroker.listen(0, '127.0.0.1'), 'listening');
  const env = {
    NODE_ID: 'worker1',
    HOST: '127.0.0.1',
    PORT: '0',
    DATA_DIR: await temporaryFolder(),
    PEERS: `broker=http://127.0.0.1:${(emptyBroker.address() as AddressInfo).port}`,
  };
  const run = execa({ env, reject: false });
  const worker =
    language === 'python'
      ? run({
          cwd: packagePath('python', 'solutions'),
        })`${await pythonEnvironment(() => {})} -B -m main workqueue worker`
      : run({ cwd: packagePath('solutions') })`${process.execPath} main.ts workqueue worker`;
  onTestFinished(async () => {
    worker.kill('SIGKILL');
    await worker;
    emptyBroker.close();
  });
  await expect.poll(() => ports.length).toBeGreaterThanOrEqual(REQUESTS);
  expect(new Set(ports.slice(0, REQUESTS)).size).toBeLessThanOrEqual(2);
});
