/**
 * Verifies the controls: whole systems that were written from the contract alone. If one fails a check, either the
 * check or the contract is probably wrong.
 *   npm run accuracy -- controls [--session n] [--only check] [--every n] [--seed n] [--runtime simulated|process]
 * The one in Go needs Go 1.27 or later, and always runs live. Exits with 1 if a check doesn't pass.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { FROM_SCRATCH } from '../src/course/workspace/track.ts';
import type { RuntimeName } from '../src/stack/runtime.ts';
import { verdictOf } from '../src/verify/outcome.ts';
import { evidenceOf, outcomeWords } from '../src/verify/report/wording.ts';
import { sideBySide } from './batch.ts';
import { CONTROLS } from './controls/index.ts';
import { shareOf } from './shard.ts';
import { endSimulations, verifySolution } from './verify-solution.ts';

const { values: args } = parseArgs({
  options: {
    session: { type: 'string' },
    only: { type: 'string' },
    every: { type: 'string', default: '1' },
    seed: { type: 'string', default: '1' },
    runtime: { type: 'string', default: 'simulated' },
  },
});
const wanted = CONTROLS.filter(({ session }) => !args.session || session === Number(args.session));
const chosen = shareOf(wanted, Number(args.every));
let failed = 0;
await sideBySide(chosen, async ({ id, session, code }) => {
  const isCompiled = existsSync(join(code, 'go.mod'));
  const { results, ms } = await verifySolution({
    session,
    languages: ['typescript'],
    runtime: args.runtime === 'simulated' && isCompiled ? 'process' : (args.runtime as RuntimeName),
    code,
    track: FROM_SCRATCH,
    only: args.only,
    seed: Number(args.seed),
  });
  const broken = results.filter(({ outcome }) => (verdictOf(outcome) ?? 'pass') !== 'pass');
  if (broken.length > 0) failed += 1;
  const verdict = broken.length === 0 ? `${results.length} checks pass` : 'FAILED';
  console.log(`session ${session} ${id}: ${verdict} in ${(ms / 1000).toFixed(1)} s`);
  for (const { id, property, outcome } of broken) {
    const lines = [...outcomeWords(outcome), ...evidenceOf(outcome)];
    console.log([`  ${id}: ${property}`, ...lines].join('\n    '));
  }
});
console.log(`${chosen.length - failed} of ${chosen.length} controls pass`);
await endSimulations();
process.exitCode = failed > 0 || chosen.length === 0 ? 1 : 0;
