import { expect, onTestFinished, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import type { CallOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const START = ['start', 'session-1', '--yes', '--runtime', 'process'];
const SEND = [
  'call',
  'node1',
  'POST',
  '/send',
  '-d',
  '{"to":"node2","type":"echo","data":"hello"}',
  '--json',
];

test('nodes can run our solution before anything is written, and verify still checks your code', async () => {
  const workspace = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const started = await dsc([...START, '--solution'], workspace);
  expect(started.stdout).toContain("They're running our solution.");
  expect(json<CallOutput>(await dsc(SEND, workspace)).body).toMatchObject({ reply: 'hello' });
  const verified = await dsc(['verify', 'echo-comes-back'], workspace);
  expect(verified.stdout).toMatch(/To write +`sendWithRetry/);
  expect(json<CallOutput>(await dsc(SEND, workspace)).status).toBe(200);
  await dsc(START, workspace);
  expect(json<CallOutput>(await dsc(SEND, workspace)).body.message).toBe('not implemented: send');
});
