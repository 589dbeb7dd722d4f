import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dsc, json } from '../support/dsc.ts';
import { fix, reproduce } from '../support/incidents.ts';
import type { ScenarioOutput } from '../support/outputs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Tests our scenario and our fix for an incident on real nodes. */
export function liveIncident(id: string): void {
  test(`${id} shows on live nodes, too, until it is fixed`, async () => {
    const cwd = await temporaryFolder();
    await dsc(['oncall', id], cwd);
    const folder = join(cwd, 'on-call', id);
    onTestFinished(async () => void (await dsc(['stop'], folder)));
    await reproduce(folder, id);
    for (const kind of ['broken', 'passed']) {
      // What the bug has written would otherwise outlive its fix.
      await dsc(['start', '--wipe', '--runtime', 'process'], folder);
      const { outcome, steps } = json<ScenarioOutput>(
        await dsc(['scenario', 'scenario.txt', '--live', '--json'], folder),
      );
      expect(outcome.kind, JSON.stringify({ outcome, steps })).toBe(kind);
      await fix(folder, id);
    }
  });
}
