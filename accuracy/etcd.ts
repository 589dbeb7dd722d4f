/**
 * Verifies a real etcd cluster with session 10's checks, faults included. If etcd fails a check, the check is
 * probably wrong.
 *   npm run accuracy -- etcd [--runs 1] [--seed n] [--only id]
 * Needs `etcd` 3.4 or later (Debian: etcd-server). Exits with 1 if a check doesn't pass.
 */
import { parseArgs } from 'node:util';
import { packagePath } from '../src/machine/package-root.ts';
import { loadChecks } from '../src/verify/load-checks.ts';
import { isProblem, statusOf } from '../src/verify/outcome.ts';
import { factsOf } from '../src/verify/result.ts';
import type { VerifyEvent } from '../src/verify/run.ts';
import { shard } from './shard.ts';
import { verifySolution } from './verify-solution.ts';

const SESSION = 10;

/**
 * These checks depend on a node's internals or on our own contract: Raft messages, forwarding by header, and how a
 * process exits.
 */
const OUR_OWN = [
  'not-in-circles',
  'stops-politely',
  'state-follows-the-log',
  'new-leader-looks-first',
  'read-asks-a-majority',
  'old-responses-confirm-nothing',
  'replaced-is-maybe',
  'bad-day',
];

const { values: args } = parseArgs({
  options: {
    runs: { type: 'string', default: '1' },
    seed: { type: 'string', default: String(shard()) },
    only: { type: 'string' },
  },
});
const checks = (await loadChecks(SESSION)).filter(
  ({ id }) => !OUR_OWN.includes(id) && (!args.only || id === args.only),
);
let failed = 0;
for (let run = 0; run < Number(args.runs); run++) {
  const { verdict, results, ms, seed, timeoutScale } = await verifySolution({
    session: SESSION,
    languages: ['typescript'],
    runtime: 'process',
    code: packagePath('accuracy', 'etcd'),
    checks,
    seed: Number(args.seed) + run,
    onEvent: show,
  });
  failed += results.filter(({ outcome }) => isProblem(outcome)).length;
  const seconds = (ms / 1000).toFixed(1);
  console.log(
    `run ${run + 1}: ${verdict} in ${seconds} s, seed ${seed}, timeout scale ${timeoutScale.toFixed(1)}`,
  );
}
process.exitCode = failed > 0 || checks.length === 0 ? 1 : 0;

function show(event: VerifyEvent): void {
  if (event.type !== 'check-finished') return;
  const { id, ms, outcome } = event.result;
  console.log(
    `${statusOf(outcome).padEnd(12)} ${id} ${(ms / 1000).toFixed(1)} s: ${factsOf({ outcome })[0] ?? ''}`,
  );
  if (isProblem(outcome)) console.log(JSON.stringify({ ...outcome, timeline: undefined }, null, 2));
}
