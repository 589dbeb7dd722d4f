import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { build } from 'esbuild';
import sirv from 'sirv';
import { type WebSocket, WebSocketServer } from 'ws';
import { type Alteration, alter, byFile, type Of } from '../../accuracy/alteration.ts';
import { judgeFiles } from '../../src/book/site/judge-files.ts';
import { solutionOf } from '../../src/course/derive/derive-tree.ts';
import { createTemporaryFolder, removeFolder } from '../../src/machine/files/files.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import type { Progress, ReadersCode, Requests } from '../../src/web/judge/protocol.ts';
import { type BrowserName, openTab } from './browsers.ts';

/** The page takes its orders from a WebSocket, which can also carry progress. */
const SCRIPT = `
  import { JudgeClient } from './client.ts';
  const client = new JudgeClient(new URL('./', location.href));
  const socket = new WebSocket('ws://' + location.host);
  const send = (message) => socket.send(JSON.stringify(message));
  socket.onmessage = ({ data }) => client
    .ask(...JSON.parse(data), { onProgress: (progress) => send({ progress }) })
    .then((result) => send({ result }), (error) => send({ error: error.message }));`;

export interface PageJudge {
  /** One request at a time. */
  ask<Name extends keyof Requests>(
    name: Name,
    request: Parameters<Requests[Name]>[0],
    onProgress?: (progress: Progress) => void,
  ): Promise<ReturnType<Requests[Name]>>;
  close(): Promise<void>;
}

let built: ReturnType<typeof judgeFiles> | undefined;

/**
 * Serves the judge as plain files, and opens it in a new browser.
 * @param options.policy a Content-Security-Policy
 */
export async function openPageJudge({
  browser = 'Chromium' as BrowserName,
  policy = '',
} = {}): Promise<PageJudge> {
  const folder = createTemporaryFolder('page-judge');
  built ??= judgeFiles();
  for (const [path, content] of await built) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  const stdin = { contents: SCRIPT, resolveDir: packagePath('src/web/judge') };
  await build({ stdin, bundle: true, outfile: join(folder, 'page.js') });
  writeFileSync(join(folder, 'index.html'), '<!doctype html><script src="page.js"></script>');
  const serve = sirv(folder, { etag: true });
  const server = createServer((request, response) => {
    serve(request, policy ? response.setHeader('content-security-policy', policy) : response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const connected = once(new WebSocketServer({ server }), 'connection');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const tab = await openTab(browser);
  await tab.goTo(url);
  const [socket] = (await connected) as [WebSocket];
  return {
    ask: (name, request, onProgress) =>
      new Promise((resolve, reject) => {
        socket.removeAllListeners().on('close', () => reject(new Error('the tab has crashed')));
        socket.on('message', (data) => {
          const { progress, result, error } = JSON.parse(String(data));
          if (progress) onProgress?.(progress);
          else if (error) reject(new Error(error));
          else resolve(result);
        });
        socket.send(JSON.stringify([name, request]));
      }),
    async close() {
      await tab.close();
      server.close().closeAllConnections();
      await removeFolder(folder);
    },
  };
}

/** A solution with some changes, as a page would hand it over. */
export async function alteredCode(alteration: Of<Alteration>): Promise<ReadersCode> {
  const { session, language } = alteration;
  const files = Object.fromEntries(await solutionOf(language, session));
  for (const part of byFile(alteration)) files[part.file] = alter(part, files[part.file]!);
  return { session, language, files };
}

/** Results without what differs between two machines: real times, and the code's folder. */
export function comparable(results: unknown): unknown {
  const text = JSON.stringify(results, function (key, value) {
    return (key === 'ms' && ('verdict' in this || 'outcome' in this)) ||
      (key === 'began' && this.rows?.length === 0)
      ? undefined
      : value;
  });
  return JSON.parse(text.replace(/[\w./-]*\/(typescript|python)\//g, '$1/'));
}
