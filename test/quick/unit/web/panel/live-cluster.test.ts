/** The server's responses can arrive in any order, and an older one never overwrites a newer one. */
import { beforeEach, expect, test, vi } from 'vitest';
import { act, Refused, watch } from '../../../../../src/web/panel/connection.ts';
import { LiveCluster } from '../../../../../src/web/panel/live-cluster.ts';

vi.mock('../../../../../src/web/panel/connection.ts', async (original) => ({
  ...(await original()),
  act: vi.fn(),
  watch: vi.fn(),
}));
vi.mock('../../../../../src/web/widgets/announcer.ts');

let live: LiveCluster;

beforeEach(() => {
  live = new LiveCluster();
});

/** @returns a function that delivers the server's response: what it did, or a refusal */
function click(fault: string, node: string) {
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  vi.mocked(act).mockReturnValueOnce(promise);
  const acting = live.act(fault, [node]);
  return (response: string | Refused) => {
    if (response instanceof Refused) reject(response);
    else resolve(response);
    return acting;
  };
}

const said = () => vi.mocked(live.announcer.say).mock.calls.map(([text]) => text);

test("an older refusal doesn't replace a newer one", async () => {
  const older = click('kill', 'node1');
  await click('pause', 'node2')(new Refused('node2 is already paused.'));
  await older(new Refused('node1 is already dead.'));
  expect(live.failure).toMatchObject({ do: 'pause', error: { message: 'node2 is already paused.' } });
  expect(live.pending).toEqual(new Set());
});

test.for([new Refused('node1 is already dead.'), 'node1 was killed.'])(
  'after a newer action has succeeded, this older response is dropped: %s',
  async (response) => {
    const older = click('kill', 'node1');
    await click('restart', 'node1')('node1 was restarted.');
    await older(response);
    expect(live.failure).toBeUndefined();
    expect(said()).toEqual(['node1 was restarted.']);
  },
);

test('a response from before the connection was lost is dropped', async () => {
  live.connect();
  const older = click('kill', 'node1');
  const [, changeState] = vi.mocked(watch).mock.lastCall;
  changeState('lost');
  await older(new Refused('node1 is already dead.'));
  expect(live.failure).toBeUndefined();
});
