import { mkdtemp, readFile, realpath, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { buildRing, sequencerOf } from '../../../solutions/chat/ring.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { Stack } from '../../../src/stack/stack.ts';
import type { WithAxe } from '../../support/accessibility.ts';
import { launchChromium } from '../../support/chromium.ts';

const require = createRequire(import.meta.url);
const SERVERS = ['chat1', 'chat2'];
const WIDE = { width: 1280, height: 800 };
const PHONE = { width: 360, height: 740 };
/** The folder for screenshots that a person can look at. By default, there are none. */
const PICTURES = process.env.DSC_PICTURES;

let home = '';
let browser: Browser;
let stack: Stack;
let pages: { page: Page; complaints: string[] }[] = [];

beforeAll(async () => {
  home = await realpath(await mkdtemp(join(tmpdir(), 'dsc-chat-page-')));
  await writeSolution(join(home, 'code'), 7);
  const variables: Record<string, string> = {
    COMPOSE_PROJECT_NAME: 'chat-page',
    CHAT1_PORT: '0',
    CHAT2_PORT: '0',
    // There's one server in each language, because both serve the same page.
    CHAT1_CODE: join(home, 'code', 'typescript'),
    CHAT2_CODE: join(home, 'code', 'python'),
  };
  const composeFile = packagePath('compose/03-chat/docker-compose.yml');
  stack = await Stack.create({
    home,
    composeFile,
    variables,
    runtime: () => new ProcessRuntime(home),
    report: () => {},
  });
  await stack.run(
    SERVERS,
    { HEARTBEAT_MS: '300', PRESENCE_TIMEOUT_MS: '9000', SUBSCRIBE_MS: '200' },
    { fresh: true },
  );
  browser = await launchChromium();
});

afterEach(async () => {
  await Promise.all(pages.map(({ page }) => page.context().close()));
  pages = [];
});

afterAll(async () => {
  await browser?.close();
  await stack?.remove();
  await rm(home, { recursive: true });
});

/** Opens a server's page and enters a room. */
async function enter(
  server: string,
  userId: string,
  roomId: string,
  options: Parameters<Browser['newContext']>[0] = {},
): Promise<Page> {
  const context = await browser.newContext({ viewport: WIDE, ...options });
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('dialog', (dialog) => {
    complaints.push(`a dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  pages.push({ page, complaints });
  await page.goto(stack.url(server));
  await page.getByLabel('Your name').fill(userId);
  await page.getByLabel('Room').fill(roomId);
  await page.getByRole('button', { name: 'Enter' }).click();
  await page.getByText(`In the room as ${userId}`).waitFor();
  return page;
}

async function say(page: Page, content: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Message' }).fill(content);
  await page.getByRole('button', { name: 'Send' }).click();
}

/** The number and content of each message on the page. */
function shown(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('#messages li:not(.note)')].map(
      (row) => `${row.querySelector('.number')?.textContent} ${row.querySelector('.content')?.textContent}`,
    ),
  );
}

async function shows(page: Page, count: number): Promise<string[]> {
  await page.waitForFunction((wanted) => document.querySelectorAll('#messages li').length >= wanted, count);
  return shown(page);
}

/** The name of a room whose messages this server numbers. */
function roomOf(server: string, name: string): string {
  const ring = buildRing(SERVERS);
  return Array.from({ length: 100 }, (_, n) => `${name} ${n}`).find(
    (roomId) => sequencerOf(ring, roomId) === server,
  )!;
}

const noComplaints = () => expect(pages.flatMap(({ complaints }) => complaints)).toEqual([]);

describe("the chat's page", () => {
  test('lets two people talk on two servers, with messages in the same order', async () => {
    const roomId = roomOf('chat1', 'talk');
    const [alice, bob] = [await enter('chat1', 'alice', roomId), await enter('chat2', 'bob', roomId)];
    await alice.locator('#people').getByText('bob').waitFor();
    for (const n of [1, 2, 3]) {
      await say(alice, `alice says ${n}`);
      await say(bob, `bob says ${n}`);
    }
    const [one, other] = [await shows(alice, 6), await shows(bob, 6)];
    expect(other).toEqual(one);
    expect(one.map((row) => row.split(' ')[0])).toEqual(['1', '2', '3', '4', '5', '6']);
    expect(await alice.locator('#outbox li').count()).toBe(0);
    // Alice stays online when her second window closes, and goes offline when the first one does, too.
    const second = await enter('chat2', 'alice', roomId);
    expect(await shows(second, 6)).toEqual(one);
    await second.close();
    await alice.close();
    await bob.locator('#people li[data-status="offline"]').getByText('alice').waitFor();
    noComplaints();
  });

  test('reconnects after the network was lost, without losing or duplicating messages', async () => {
    const roomId = roomOf('chat1', 'network');
    const [alice, bob] = [await enter('chat1', 'alice', roomId), await enter('chat2', 'bob', roomId)];
    await say(alice, 'before');
    await shows(bob, 1);
    await bob.context().setOffline(true);
    // The server also has to close the connection, because an offline browser keeps the ones it has.
    await stack.faults.inject({ kind: 'kill', node: 'chat2' });
    await bob.getByText(/^Disconnected: /).waitFor();
    await say(bob, 'from a tunnel');
    await bob.locator('#outbox').getByText('from a tunnel').waitFor();
    for (const n of [1, 2, 3]) await say(alice, `meanwhile ${n}`);
    await shows(alice, 4);
    await stack.start('chat2');
    await bob.context().setOffline(false);
    await bob.getByText('In the room as bob').waitFor();
    const heard = await shows(bob, 5);
    expect(heard).toEqual(['1 before', '2 meanwhile 1', '3 meanwhile 2', '4 meanwhile 3', '5 from a tunnel']);
    expect(await shows(alice, 5)).toEqual(heard);
    await bob.waitForFunction(() => document.querySelectorAll('#outbox li').length === 0);
  });

  test("keeps a message while its sequencer is gone, and sends it once when that's back", async () => {
    const roomId = roomOf('chat2', 'cut');
    const [alice, bob] = [await enter('chat1', 'alice', roomId), await enter('chat2', 'bob', roomId)];
    await stack.faults.inject({ kind: 'partition', groups: [['chat1'], ['chat2']] });
    await say(alice, 'on the wrong side');
    await alice.locator('#outbox').getByText('on the wrong side').waitFor();
    await say(bob, 'on the right side');
    await shows(bob, 1);
    await stack.faults.heal();
    const expected = ['1 on the right side', '2 on the wrong side'];
    expect(await shows(bob, 2)).toEqual(expected);
    expect(await shows(alice, 2)).toEqual(expected);
    await alice.waitForFunction(() => document.querySelectorAll('#outbox li').length === 0);
    noComplaints();
  });

  test('continues on the server that the user selects', async () => {
    const roomId = roomOf('chat1', 'choice');
    const alice = await enter('chat1', 'alice', roomId);
    await say(alice, 'here');
    await shows(alice, 1);
    await alice.getByLabel('Server').fill(new URL(stack.url('chat2')).host);
    await alice.getByRole('button', { name: 'Enter' }).click();
    expect(await shows(alice, 1)).toEqual(['1 here']);
    await say(alice, 'and there');
    expect(await shows(alice, 2)).toEqual(['1 here', '2 and there']);
    const there = (await (await fetch(`${stack.url('chat2')}/health`)).json()) as { connections: number };
    expect(there.connections).toBe(1);
    noComplaints();
  });

  test("takes waiting messages along to another server, and shows no one as online until it's there", async () => {
    const bob = await enter('chat2', 'bob', roomOf('chat1', 'moving'));
    await stack.faults.inject({ kind: 'kill', node: 'chat2' });
    onTestFinished(() => stack.start('chat2'));
    await bob.getByText(/^Disconnected: /).waitFor();
    expect(await bob.locator('#people li').count()).toBe(0);
    for (const text of ['one', 'two']) await say(bob, text);
    await bob.getByLabel('Server').fill(new URL(stack.url('chat1')).host);
    await bob.getByRole('button', { name: 'Enter' }).click();
    expect(await shows(bob, 2)).toEqual(['1 one', '2 two']);
  });

  test('says why messages wait, keeps the input in view, and lists them when the user leaves the room', async () => {
    const alice = await enter('chat1', 'alice', roomOf('chat2', 'piling'));
    await stack.faults.inject({ kind: 'partition', groups: [['chat1'], ['chat2']] });
    onTestFinished(async () => void (await stack.faults.heal()));
    for (let n = 1; n <= 15; n++) await say(alice, `waiting ${n}`);
    await alice.getByRole('alert').getByText("can't be reached").waitFor();
    expect((await alice.locator('#outbox').boundingBox())!.height).toBeLessThan(100);
    await alice.getByLabel('Room').fill(roomOf('chat1', 'elsewhere'));
    await alice.getByRole('button', { name: 'Enter' }).click();
    expect(await alice.locator('#messages .note').last().textContent()).toBe(
      'You left before this was acknowledged: waiting 15',
    );
  });

  test.each(['local host', 'localhost:99999'])(
    'stays connected if the server is mistyped as %s',
    async (server) => {
      const alice = await enter('chat1', 'alice', roomOf('chat1', server));
      await alice.getByLabel('Server').fill(server);
      await alice.getByRole('button', { name: 'Enter' }).click();
      expect(await alice.locator('input:invalid:focus').getAttribute('name')).toBe('server');
      expect(await alice.locator('#status').textContent()).toBe('In the room as alice');
      noComplaints();
    },
  );

  test("doesn't cut a long message, but says that it wasn't sent", async () => {
    const alice = await enter('chat1', 'alice', roomOf('chat1', 'wordy'));
    const text = 'x'.repeat(70_000);
    await say(alice, text);
    expect(await alice.getByRole('alert').textContent()).toBe('This message is too long.');
    expect(await alice.locator('#messages li').allTextContents()).toEqual([`Not sent: ${text}`]);
  });

  test('says that it shows only the latest messages', async () => {
    const roomId = roomOf('chat1', 'long');
    const alice = await enter('chat1', 'alice', roomId);
    await alice.evaluate(() => {
      for (let n = 1; n <= 53; n++) {
        document.querySelector<HTMLInputElement>('#content')!.value = String(n);
        document.querySelector<HTMLFormElement>('#say')!.requestSubmit();
      }
    });
    await shows(alice, 53);
    const bob = await enter('chat2', 'bob', roomId);
    expect(await bob.locator('#messages li').first().textContent()).toBe(
      "Earlier messages that aren't shown: 3.",
    );
  });

  test('shows scripts in names and messages as text', async () => {
    const evil = '<img src=x onerror=alert(1)><script>alert(2)</script>';
    const name = '<b onclick=alert(3)>eve</b>';
    const eve = await enter('chat1', name, '<script>alert(4)</script>');
    await say(eve, evil);
    expect(await shows(eve, 1)).toEqual([`1 ${evil}`]);
    expect(await eve.locator('#people').textContent()).toContain(name);
    expect(await eve.locator('main img, main script, main b').count()).toBe(0);
    // Even if a script got into the page, it wouldn't run.
    await eve.evaluate(() => {
      const script = document.createElement('script');
      script.textContent = 'window.ran = true';
      document.body.append(script);
    });
    expect(await eve.evaluate(() => 'ran' in window)).toBe(false);
    expect(pages[0]!.complaints.filter((text) => !text.includes('Content Security Policy'))).toEqual([]);
  });

  test('has no serious accessibility problems and fits the screen, in light and dark, wide and narrow', async () => {
    const axe = await readFile(require.resolve('axe-core/axe.min.js'), 'utf8');
    const roomId = roomOf('chat1', 'look');
    const other = await enter('chat2', 'grace', roomId);
    for (const text of ['Is anybody there?', 'A longer message, '.repeat(20), 'w'.repeat(200)])
      await say(other, text);
    await (await enter('chat2', 'linus', roomId)).close();
    for (const colorScheme of ['light', 'dark'] as const) {
      for (const viewport of [WIDE, PHONE]) {
        const page = await enter('chat1', 'ada', roomId, { colorScheme, viewport, bypassCSP: true });
        await say(page, 'Yes.');
        await page.locator('#messages .own').first().waitFor();
        await page.evaluate(axe);
        const found = await page.evaluate(async () => {
          const { violations } = await (window as WithAxe).axe.run();
          return violations
            .filter(({ impact }) => impact === 'serious' || impact === 'critical')
            .map(({ id, nodes }) => `${id}: ${nodes[0]!.html.slice(0, 200)} ${nodes[0]!.failureSummary}`);
        });
        const overflow = await page.evaluate(() => document.documentElement.scrollWidth > window.innerWidth);
        expect({ colorScheme, viewport, found, overflow }).toEqual({
          colorScheme,
          viewport,
          found: [],
          overflow: false,
        });
        if (PICTURES) {
          const file = `chat-${colorScheme}-${viewport.width}.png`;
          await page.screenshot({ path: join(PICTURES, file), fullPage: true });
        }
      }
    }
    noComplaints();
  });
});

test('the name and the room are still there after a reload', async () => {
  const page = await enter('chat2', 'ann & co', 'kitchen');
  await page.reload();
  expect(await page.getByLabel('Your name').inputValue()).toBe('ann & co');
  expect(await page.getByLabel('Room').inputValue()).toBe('kitchen');
});
