import type { Check } from '../../src/verify/check.ts';
import type { System } from './systems.ts';

/** Like a check, but only for our own solutions, so it can set limits on cost. */
export interface Attack extends Pick<Check, 'run'> {
  system: System;
  name: string;
  /** The nodes' languages, as in `--lang`. Each pattern gets a run of its own. Default: `ts` and `py`. */
  patterns?: readonly string[];
}

export function titleOf({ system, name }: Attack): string {
  return `${system.name}: ${name}`;
}

export function asCheck(attack: Attack): Check {
  const { services, settings = {} } = attack.system;
  return {
    id: titleOf(attack),
    property: attack.name,
    hints: ['', ''],
    chapter: '',
    services,
    settings,
    run: attack.run,
  };
}
