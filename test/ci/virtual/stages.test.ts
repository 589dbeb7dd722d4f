import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** A server that responds to these paths with JSON, and to all others with a 404. */
const serving = (responses: object) => `import { createServer } from 'node:http';
const responses = ${JSON.stringify(responses)};
createServer((request, response) => {
  response.statusCode = request.url in responses ? 200 : 404;
  response.end(JSON.stringify(responses[request.url] ?? {}));
}).listen(Number(process.env.PORT), process.env.HOST);`;

test("what isn't built yet is the next step, and only a bug gets a timeline", async () => {
  const own = await temporaryFolder();
  await dsc(['start', '9', '--empty', '--yes', '--runtime', 'process', '--no-book'], own);
  const verify = async (program: string, ...words: string[]) => {
    await writeFile(join(own, 'consensus', 'main.ts'), program);
    return dsc(['verify', '--simulated', ...words], own);
  };

  const listening = json<VerifyOutput>(await verify(serving({}), '--json'));
  expect(listening.results.slice(0, 2)).toMatchObject([
    { id: 'listens', verdict: 'pass' },
    { id: 'health', stage: { number: 2 }, outcome: { kind: 'to-build' } },
  ]);

  const health = { id: 'node1', status: 'ok' };
  const { stdout: missing } = await verify(serving({ '/health': health }));
  expect(missing).toMatch(/▸ Stage 3 of \d+.*client: GET \/log.*Seen +404.*consensus#get-log/s);
  expect(missing).not.toMatch(/Timeline|✖/);

  const numbers = { currentTerm: 0, commitIndex: 0, lastApplied: 0, lastLogIndex: 0, lastLogTerm: 0 };
  const status = { id: 'node1', state: 'follower', votedFor: null, leader: null, ...numbers };
  const { stdout: wrong } = await verify(serving({ '/health': health, '/status': status, '/raft': {} }));
  expect(wrong).toMatch(/Timeline.*✖ Stage 3 of/s);
});
