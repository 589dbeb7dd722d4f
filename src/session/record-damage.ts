import { courseLanguages } from '../course/lessons/languages.ts';
import { LOCAL } from '../verify/local/platform.ts';
import type { Code } from '../verify/pool/platform.ts';
import type { Damage, DamageOptions, NoDamage } from '../verify/virtual/damage.ts';
import { findDamage } from '../verify/virtual/damage.ts';
import type { SessionTarget } from './session-target.ts';
import { recordVirtual } from './verify-session.ts';

export interface RecordedDamage extends Damage {
  /** The id for `dsc replay`, if the run could be recorded. */
  run: string | undefined;
}

/**
 * Looks for a cluster that the bug in one of the learner's functions breaks, and records that run.
 * @throws the signal's reason if it aborts
 */
export async function recordDamage(
  target: SessionTarget,
  options: Omit<DamageOptions, keyof Code>,
): Promise<RecordedDamage | NoDamage> {
  const damage = await findDamage(
    { ...target, ...options, languages: courseLanguages(target.languages) },
    LOCAL,
  );
  options.signal.throwIfAborted();
  if (typeof damage === 'string') return damage;
  return { ...damage, run: await recordVirtual(damage, target) };
}
