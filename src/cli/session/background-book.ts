import { spawn } from 'node:child_process';
import { mkdir, open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findServer, type ServedBook } from '../../book/server/served-book.ts';
import { stateFolder } from '../../course/workspace/workspace.ts';
import { WITHOUT_DEBUG } from '../../machine/debug.ts';
import { packagePath } from '../../machine/package-root.ts';
import { until } from '../../machine/wait.ts';
import { commandWords } from '../program/program.ts';

/** How long to wait for the server, ms. */
const READY_WITHIN_MS = 15_000;

/**
 * Serves the workspace's book in a separate process until `dsc stop`. If a server is already running, returns
 * that one.
 * @throws Error that says why it can't be served
 */
export async function serveInBackground(workspace: string): Promise<ServedBook> {
  const running = await findServer(workspace);
  if (running) return running;
  await mkdir(stateFolder(workspace), { recursive: true });
  const log = join(stateFolder(workspace), 'book.log');
  const output = await open(log, 'w');
  const args = [packagePath('bin', 'dsc.js'), ...commandWords('book', { open: false, untilStop: true })];
  const stdio = ['ignore', 'ignore', output.fd] as const;
  const env = { ...process.env, ...WITHOUT_DEBUG };
  const child = spawn(process.execPath, args, { cwd: workspace, env, detached: true, stdio: [...stdio] });
  // A server that can't be started is reported below, like one that doesn't respond.
  child.on('error', () => {});
  child.unref();
  await output.close();
  const server = async () => (child.exitCode === null ? findServer(workspace) : 'ended');
  const options = { withinMs: READY_WITHIN_MS, what: 'the book to be served' };
  const served = await until(server, options).catch(() => 'silent' as const);
  if (typeof served === 'object') return served;
  const [firstLine] = (await readFile(log, 'utf8')).replace(/^✖ /, '').split('\n');
  throw new Error(firstLine || `its server didn't respond within ${READY_WITHIN_MS / 1_000} s`);
}
