import { request } from 'undici';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { serveBook } from '../../../../../src/book/server/serve.ts';
import { pageAddress } from '../../../../../src/book/server/served-book.ts';
import { atUsualAddress } from '../../../../../src/book/server/usual-address.ts';
import { freePorts } from '../../../../../src/stack/ports.ts';
import { MadeUpCluster } from '../../../../support/made-up-cluster.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

afterEach(() => void vi.unstubAllEnvs());

async function served(env: Record<string, string>) {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  const home = await temporaryFolder();
  const { url, close } = await atUsualAddress(home, undefined, (port, secret) =>
    serveBook(home, port, new MadeUpCluster(), undefined, secret),
  );
  onTestFinished(close);
  const press = async (host: string, origin: string, root = url) => {
    const headers = { host, origin, 'content-type': 'application/json' };
    const body = JSON.stringify({ do: 'kill', args: ['node2'] });
    return (await request(`${root}/panel/act`, { method: 'POST', headers, body })).statusCode;
  };
  return { port: new URL(url).port, link: new URL(pageAddress(url, 'a.md')), press };
}

test("in a codespace, the panel works whichever header is rewritten, but only for the book's own pages", async () => {
  const { port, link, press } = await served({
    CODESPACE_NAME: 'mine',
    GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: 'example.dev',
  });
  expect(link.origin).toBe(`https://mine-${port}.example.dev`);
  for (const host of [link.host, `localhost:${port}`]) {
    expect(await press(host, link.origin)).toBe(200);
    expect(await press(host, `http://localhost:${port}`)).toBe(200);
    expect(await press(host, `http://${link.host}`)).toBe(403);
    expect(await press(host, `https://theirs-${port}.example.dev`)).toBe(403);
    expect(await press(host, link.origin, `http://127.0.0.1:${port}/guess`)).toBe(403);
  }
  expect(await press(`theirs-${port}.example.dev`, link.origin)).toBe(403);
});

test('the first book gets the fixed port and its address, and a second one gets neither', async () => {
  const env = { DSC_BOOK_PORT: String((await freePorts(1))[0]), DSC_BOOK_URL: 'https://book.example' };
  const [first, second] = [await served(env), await served(env)];
  expect([first.port, first.link.origin]).toEqual([env.DSC_BOOK_PORT, env.DSC_BOOK_URL]);
  expect(await first.press('book.example', env.DSC_BOOK_URL)).toBe(200);
  expect(second.link.hostname).toBe('127.0.0.1');
});

test.each([
  ['DSC_BOOK_PORT', 'book'],
  ['DSC_BOOK_URL', 'book.example'],
  ['DSC_BOOK_URL', 'https://example.edu/book'],
])('%s=%s is refused', async (name, value) => {
  await expect(served({ [name]: value })).rejects.toMatchObject({ code: 'book-setting', exitCode: 2 });
});
