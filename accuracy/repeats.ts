/**
 * Repeats the same bad day over and over, in every session and language. Everything recorded about it must be the same
 * each time, down to the last byte.
 *   npm run accuracy -- repeats [--times 100] [--session n] [--lang ts|py]
 * Other seeds run in between, and during the second half, every core is busy.
 */
import type { ChildProcess } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { type Language, parseLanguages } from '../src/course/lessons/languages.ts';
import { availableSessions, loadLesson } from '../src/course/lessons/sessions.ts';
import { composeFile } from '../src/course/workspace/compose-folder.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { prepare } from '../src/verify/pool/prepare.ts';
import { Workers } from '../src/verify/pool/workers.ts';
import { burnEveryCore } from './burn-every-core.ts';

const SEED = 1;
/** One run in this many has another seed. */
const OTHERS_EVERY = 5;

const { values: args } = parseArgs({
  options: {
    times: { type: 'string', default: '100' },
    session: { type: 'string' },
    lang: { type: 'string', default: 'mixed' },
  },
});
const sessions = args.session ? [Number(args.session)] : await availableSessions();
const workers = new Workers();
let different = 0;
for (const session of sessions) {
  for (const language of new Set(parseLanguages(args.lang))) {
    const recordings = await repeat(session, language, Number(args.times));
    if (recordings !== 1) different += 1;
    const result = recordings === 1 ? 'all the same' : `${recordings} different recordings`;
    console.log(`session ${session} ${language}: ${args.times} runs, ${result}`);
  }
}
await workers.close();
process.exitCode = different > 0 ? 1 : 0;

/** @returns how many different recordings there are of the same seed */
async function repeat(session: number, language: Language, times: number): Promise<number> {
  const home = await mkdtemp(join(tmpdir(), 'dsc-accuracy-'));
  let neighbors: ChildProcess[] = [];
  try {
    await writeSolution(home, session);
    const lesson = await loadLesson(session);
    const code = { typescript: join(home, 'typescript'), python: join(home, 'python') };
    const file = composeFile(packagePath(), lesson);
    workers.setUp(await prepare({ lesson, languages: [language], code, composeFile: file }));
    const quiet = await record(Math.ceil(times / 2));
    neighbors = burnEveryCore();
    const busy = await record(Math.floor(times / 2));
    return new Set([...quiet, ...busy]).size;
  } finally {
    for (const neighbor of neighbors) neighbor.kill('SIGKILL');
    await rm(home, { recursive: true, force: true });
  }
}

/** @returns a digest of each recording */
async function record(times: number): Promise<string[]> {
  const runs = Array.from({ length: times }, async (_, index) => {
    if (index % OTHERS_EVERY === 0) await workers.judge({ id: 'bad-day', seed: SEED + 1 + index });
    const { ms: _ms, ...judged } = await workers.judge({ id: 'bad-day', seed: SEED, record: true });
    if (judged.outcome.kind !== 'passed')
      throw new Error(`The bad day didn't pass: ${JSON.stringify(judged.outcome)}`);
    return createHash('sha256').update(JSON.stringify(judged)).digest('hex');
  });
  return Promise.all(runs);
}
