import type { Alteration } from '../../../../accuracy/alteration.ts';
import type { Language } from '../../../../src/course/lessons/languages.ts';
import type { Check } from '../../../../src/verify/check.ts';

/** A test that runs in virtual time, like a check. It runs in a worker, so it uses `node:assert`. */
export interface Case extends Pick<Check, 'settings' | 'run'> {
  name: string;
}

/** Cases that run on the same code. */
export interface CaseGroup extends Pick<Check, 'services'> {
  title: string;
  session: number;
  kind: 'snapshot' | 'starter';
  /** A starter's file that's replaced by the solution's, without its extension. */
  solved?: string;
  /** A learner's bug, which the provided code has to put up with. */
  bug?: Record<Language, Omit<Alteration, 'id' | 'elsewhere'>>;
  /** The nodes' languages, as in `--lang`. Each pattern gets a run of its own. Default: `ts` and `py`. */
  patterns?: readonly string[];
  cases: readonly Case[];
}

export function idOf(group: CaseGroup, { name }: Case): string {
  return `${group.title} ${name}`;
}
