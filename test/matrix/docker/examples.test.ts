import { on, once } from 'node:events';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import type { UncheckedJson } from '../../../src/machine/json.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { playExample, pythonLine } from '../../support/examples.ts';

// The examples have fixed ports, so they all have to be in this one file.

test('examples/01-queue prints what its README says', () => playExample('01-queue'));

describe.for(['TypeScript', 'Python'])("in %s, and with the rig's slow name server", (language) => {
  test.for(['02-store', '04-consensus'])('examples/%s prints what its README says', async (name) =>
    playExample(name, { first: language === 'Python' ? await pythonLine(name) : '' }),
  );
});

test("the design's store can be read right after its leader has stopped, and is silent while it's idle", async () => {
  const compose = execa({ cwd: packagePath('examples', '02-store') });
  onTestFinished(async () => void (await compose`docker compose down --volumes --timeout 0`));
  await compose`docker compose up --build --detach`;
  const write = () => fetch('http://localhost:8081/key', { method: 'PUT', body: '{"value":"data"}' });
  await expect.poll(async () => (await write()).status).toBe(200);
  const { servedBy: leader } = (await (await write()).json()) as { servedBy: string };
  await compose`docker compose stop ${leader}`;
  for (let reads = 0; reads < 8; reads++) {
    const response = await fetch(`http://localhost:${leader === 'node2' ? 8083 : 8082}/key`);
    expect(await response.json()).toMatchObject({ value: 'data' });
  }
  const { stdout } = await compose`docker compose logs --no-log-prefix`;
  for (const line of stdout.split('\n')) expect(line).toMatch(/^node\d (has started|.* term \d+)$/);
});

test('examples/03-chat prints what its README says', async () => {
  let ada: Tab;
  let bob: Tab;
  const actions = {
    '(Enter garden as ada at http://localhost:4001, and as bob at http://localhost:4002.)': async () => {
      ada = await enterGarden('ada', 4001);
      bob = await enterGarden('bob', 4002);
    },
    '(Say something as ada. It appears in both tabs.)': async () => {
      ada.say('hello');
      for (const tab of [ada, bob]) expect((await tab.next('message')).message.content).toBe('hello');
    },
    "(Close bob's tab, and say something else as ada.)": async () => {
      bob.close();
      ada.say('still there?');
    },
    '(Enter garden as bob again. Both messages are there.)': async () => {
      const { history } = await enterGarden('bob', 4002);
      expect(history).toMatchObject([{ content: 'hello' }, { content: 'still there?' }]);
    },
  };
  await playExample('03-chat', { actions });
});

type Tab = Awaited<ReturnType<typeof enterGarden>>;

async function enterGarden(user: string, port: number) {
  const socket = new WebSocket(`ws://localhost:${port}/ws?userId=${user}`);
  const frames = on(socket, 'message');
  const send = (frame: object) => socket.send(JSON.stringify({ roomId: 'garden', ...frame }));
  const next = async (type: string): Promise<UncheckedJson> => {
    const frame = JSON.parse((await frames.next()).value![0]);
    return frame.type === type ? frame : next(type);
  };
  await once(socket, 'open');
  const pings = setInterval(() => send({ type: 'ping' }), 500);
  socket.on('close', () => clearInterval(pings));
  send({ type: 'join' });
  return {
    history: (await next('joined')).messages,
    next,
    say: (content: string) => send({ type: 'message', content, clientMessageId: content }),
    close: () => socket.close(),
  };
}
