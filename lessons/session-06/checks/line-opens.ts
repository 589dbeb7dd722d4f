import type { Check, Trial } from '../../../src/verify/check.ts';
import { ChatClient, expectClosed } from '../../chat/client.ts';
import { calm } from '../../chat/settings.ts';
import { brief } from '../../shared/brief.ts';

export const check: Check = {
  id: 'line-opens',
  promise:
    'A client can connect at /ws?userId=... and gets a pong for its ping, but without a name it is refused',
  hints: [
    'What do both sides have to agree on before either of them can talk?',
    'The provided server opens the connection and calls onPing for each ping. Do you send the pong, and can onPing throw?',
  ],
  chapter: 'real-time/08-websockets.md#one-line-both-may-speak',
  services: ['chat1'],
  settings: calm,
  async run(trial: Trial) {
    const health = await trial.node('chat1').call('GET', '/health');
    trial.expectStatus(health, 200, 'GET /health at chat1');
    trial.expect(health.body?.id === 'chat1' && health.body.status === 'ok', {
      expected: 'GET /health at chat1 returns its id and the status "ok"',
      seen: brief(health.body),
    });
    const alice = await ChatClient.connect(trial, 'chat1', 'alice');
    const began = performance.now();
    await alice.ping();
    const ms = performance.now() - began;
    for (const path of ['/ws', '/ws?userId=']) await expectSentAway(trial, path);
    await alice.ping();
    trial.fact(`a pong came ${ms.toFixed(0)} ms after the ping; without a name: 1008`);
  },
};

async function expectSentAway(trial: Trial, path: string): Promise<void> {
  const socket = await trial.connect('chat1', path, 'nobody');
  await expectClosed(trial, socket, 1008, `a connection to ${path}, without a name, is closed with 1008`);
}
