/** On Windows, Node loads this before a node's own code, so that dsc can send it a SIGTERM. See windows.ts. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';

const POLL_EVERY_MS = 25;

if (isMainThread) {
  const file = join(process.env.DSC_SIGTERM_FOLDER!, String(process.pid));
  writeFileSync(file, '');
  process.once('exit', () => rmSync(file, { force: true }));
  const looking = setInterval(() => {
    if (existsSync(file)) return;
    clearInterval(looking);
    if (!process.emit('SIGTERM', 'SIGTERM')) process.exit(128 + constants.signals.SIGTERM);
  }, POLL_EVERY_MS).unref();
}
