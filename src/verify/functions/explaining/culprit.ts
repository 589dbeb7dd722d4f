import type { Named, Sources } from '../../../course/derive/our-versions.ts';
import type { TwoVersions } from './two-versions.ts';

/**
 * Finds the function that made another one fail. A function is blamed if the test case passes when only that function
 * is replaced by ours, and still fails when all the others are.
 * @param judge runs the test case with some changed files; returns undefined if they can't be judged
 * @returns `others` if it passes once all other functions are ours, but no single one is to blame; undefined if it
 * doesn't pass then, or can't be judged
 */
export async function findCulprit(
  failed: Named,
  versions: TwoVersions,
  judge: (changed: Sources) => Promise<'pass' | 'fail' | undefined>,
): Promise<Named | 'others' | undefined> {
  const differing = versions.differing();
  const suspects = differing.filter((each) => each !== failed);
  const withOurs = (some: readonly Named[]) => {
    const swapped = versions.withOurs(some);
    return swapped.ok ? judge(swapped.changed) : undefined;
  };
  // Usually, the failed function is wrong, and one try shows that.
  if (suspects.length === 0 || (await withOurs(suspects)) !== 'pass') return undefined;
  for (const suspect of suspects) {
    if (suspects.length > 1 && (await withOurs([suspect])) !== 'pass') continue;
    if ((await withOurs(differing.filter((each) => each !== suspect))) === 'fail') return suspect;
  }
  return 'others';
}
