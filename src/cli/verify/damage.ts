import { LOCAL } from '../../verify/local/platform.ts';
import type { Code } from '../../verify/pool/prepare.ts';
import type { CheckResult } from '../../verify/verdict.ts';
import { type DamageOptions, findDamage } from '../../verify/virtual/damage.ts';
import { commandLine } from '../program/program.ts';
import type { SessionTarget } from '../session/session-target.ts';
import { recordVirtual } from './two-acts.ts';

/** What a function's bug does to a cluster. */
export interface ShownDamage {
  /** Without a capital or a period: `node1 and node3 both lead in term 4`. */
  sentence: string;
  /** The promise that breaks, with its timeline. */
  check: CheckResult;
  /** The id for `dsc replay`, if the run could be recorded. */
  run: string | undefined;
  /** The command that tells the same story again. */
  command: string;
}

/**
 * Looks for a cluster that the bug in a function breaks, and records that run.
 * @param name a failure's `culprit`
 * @returns undefined if nothing broke
 * @throws the signal's reason if it aborts
 */
export async function showDamage(
  name: string,
  target: SessionTarget,
  { seed, signal }: Pick<DamageOptions, 'seed' | 'signal'>,
): Promise<ShownDamage | undefined> {
  const damage = await recordDamage(target, { name, seed, signal });
  if (typeof damage === 'string') return undefined;
  const command = commandLine('simulate', { session: String(target.lesson.number), function: name, seed });
  return { sentence: damage.sentence, check: damage.result.results[0]!, run: damage.run, command };
}

/** The same with all details. See `findDamage`. */
export async function recordDamage(target: SessionTarget, what: Omit<DamageOptions, keyof Code>) {
  const damage = await findDamage({ ...target, ...what }, LOCAL);
  what.signal.throwIfAborted();
  return typeof damage === 'string' ? damage : { ...damage, run: await recordVirtual(damage, target) };
}
