/** A worker that runs the reader's code. It's the page's counterpart of `verify/local/worker-entry.ts`. */

import { languageOf } from '../../course/lessons/languages.ts';
import { NodeProcess, type PythonHost, runningNode } from '../../simulator/index.ts';
import { loadChecks } from '../../verify/load-checks.ts';
import { serveJobs } from '../../verify/pool/serve-jobs.ts';
import { mount, unmount } from '../node/files.ts';
import { onLack } from '../node/modules.ts';
import { linkLibrary } from './link.ts';
import { watchLoops } from './loops.ts';
import { loadPack } from './pack.ts';
import type { FromThread, ToThread } from './threads.ts';

const counter = new Int32Array(1);
const send = (message: FromThread) => postMessage(message);

let python: PythonHost | undefined;
/** The folder of the code that's being judged. */
let folder: string | undefined;

const judge = serveJobs({ send, counter, loadChecks, buildLibrary: linkLibrary, startPython: () => python! });

watchLoops((place) => send({ type: 'stuck', in: { event: Atomics.load(counter, 0), place } }));

onLack((what) => {
  const node = runningNode();
  if (node instanceof NodeProcess) node.leave(what);
});

export function handle(message: ToThread): void {
  if (message.type === 'load') {
    load(message.session, message.python).then(
      () => send({ type: 'loaded' }),
      (error) => send({ type: 'failed', error }),
    );
    return;
  }
  if (message.type === 'setup') {
    const { code, texts, languages } = message.setup;
    if (folder) unmount(folder);
    folder = code[languageOf(languages, 0)];
    mount(folder, texts[languageOf(languages, 0)]);
  }
  judge(message);
}

async function load(session: number, pythonFolder: string | undefined): Promise<void> {
  await loadPack(session);
  if (!pythonFolder || python) return;
  const { loadPython } = await import('./pyodide.ts');
  python = await loadPython(
    new URL(pythonFolder),
    (share) => send({ type: 'loading', share }),
    () => send({ type: 'pong' }),
  );
}
