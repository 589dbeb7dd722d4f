/** All threads meet the same runaway code, so a limit that fits two processors can take a larger machine's memory. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { orUndefined } from '../../../src/machine/or-undefined.ts';
import { courseIn } from '../../support/course-folder.ts';
import { spawnDsc } from '../../support/dsc.ts';
import { write } from '../../support/half-written.ts';
import { withProcessors } from '../../support/other-machines.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function descendantsOf(pid: number | string): string[] {
  const lists = globSync(`/proc/${pid}/task/*/children`).map((file) =>
    orUndefined(() => readFileSync(file, 'utf8')),
  );
  const children = lists.join(' ').match(/\d+/g) ?? [];
  return children.flatMap((child) => [child, ...descendantsOf(child)]);
}

/** Forked nodes share pages, and this counts each page once. */
function usedMb(pid: string): number {
  const summary = orUndefined(() => readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8')) ?? '';
  return Number(/^Pss:\s+(\d+)/m.exec(summary)?.[1] ?? 0) / 1_024;
}

const FILES = { ts: 'typescript/messaging/retry.ts', py: 'python/messaging/retry.py' };

/** Each with the most that dsc and its children can take, MB. */
const RUNAWAYS = [
  ['ts', 'const all = []; while (failures >= 0) all.push({ failures });', 1_500],
  ['py', 'for _ in (kept := [0]): kept.append({"failures": failures})', 1_500],
  ['py', 'return sum(range(10**12))', 1_500],
  // Only the system can end this call, at 512 MB in each of four processes.
  ['py', 'return len([*enumerate(iter(int, 1))])', 2_500],
] as const;

test
  .skipIf(process.platform !== 'linux')
  .for([2, 8, 16].flatMap((count) => RUNAWAYS.map((each) => [count, ...each] as const)))(
  'with %i processors, runaway code gets its line within the limit: %s, %s',
  async ([count, language, line, maxMb]) => {
    const course = await courseIn(await temporaryFolder(), '1', '--lang', language);
    await write(join(course, FILES[language]), 'backoff', line);
    let mostMb = 0;
    using _measuring = setInterval(() => {
      const nowMb = descendantsOf(process.pid).reduce((sum, pid) => sum + usedMb(pid), 0);
      mostMb = Math.max(mostMb, nowMb);
    }, 100);
    const { stdout } = await spawnDsc(['verify', '--simulated'], course, withProcessors(count));
    expect(stdout).toMatch(/retry\.(ts|py):\d+/);
    expect(mostMb).toBeGreaterThan(100);
    expect(mostMb).toBeLessThan(maxMb);
  },
);
