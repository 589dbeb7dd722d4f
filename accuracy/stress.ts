/**
 * Attacks our own solutions with load, silence, size, and odd input, in virtual time.
 *   npm run accuracy -- stress [--only words] [--lang ts|py|ts,py|py,ts] [--seed n] [--every n]
 * It judges by counts and states, never by the wall clock. If every system holds, it exits with 0.
 */
import { once } from 'node:events';
import { parseArgs } from 'node:util';
import { parseLanguages } from '../src/course/lessons/languages.ts';
import type { FromWorker } from '../src/verify/pool/jobs.ts';
import { prepare } from '../src/verify/pool/prepare.ts';
import { Thread } from '../src/verify/pool/thread.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import { shard, shareOf } from './shard.ts';
import { withCode } from './solution.ts';
import { ATTACKS } from './stress/all.ts';
import { type Attack, titleOf } from './stress/attack.ts';

const { values: args } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    lang: { type: 'string' },
    every: { type: 'string', default: '1' },
    seed: { type: 'string', default: String(shard()) },
  },
});
const all = ATTACKS.filter((attack) => titleOf(attack).includes(args.only)).flatMap((attack) =>
  (args.lang ? [args.lang] : (attack.patterns ?? ['ts', 'py'])).map((pattern) => ({ attack, pattern })),
);
const runs = shareOf(all, Number(args.every));
const worker = new Thread(new URL('./stress/worker.ts', import.meta.url));

let survived = 0;
for (const group of Map.groupBy(
  runs,
  ({ attack, pattern }) => `${attack.system.session} ${pattern}`,
).values()) {
  const { attack: first, pattern } = group[0]!;
  await withCode({ session: first.system.session, languages: parseLanguages(pattern) }, async (code) => {
    worker.postMessage({ type: 'setup', setup: await prepare(code) });
    for (const { attack } of group) if (await survives(attack, pattern)) survived += 1;
  });
}
await worker.terminate();
console.log(`${survived} of ${runs.length} attacks survived, with seed ${args.seed}`);
process.exitCode = survived > 0 && survived === runs.length ? 0 : 1;

async function survives(attack: Attack, pattern: string): Promise<boolean> {
  worker.postMessage({ type: 'judge', job: { id: titleOf(attack), seed: Number(args.seed) }, lane: 0 });
  const [reply] = (await once(worker, 'message')) as [FromWorker];
  if (reply.type !== 'done') throw new Error(`"${titleOf(attack)}" didn't finish`, { cause: reply });
  const { outcome } = reply.result;
  const hasPassed = outcome.kind === 'passed';
  console.log(`${hasPassed ? 'ok    ' : 'FAILED'} ${titleOf(attack)} (${pattern})`);
  for (const line of hasPassed ? outcome.facts : outcomeWords(outcome))
    console.log(`         ${line.slice(0, 160)}`);
  return hasPassed;
}
