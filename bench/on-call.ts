/** Measures how soon the loop has a verdict on a scenario. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { loadIncident } from '../src/course/incidents/incidents.ts';
import { createTemporaryFolder, removeFolder } from '../src/machine/files/files.ts';
import { until } from '../src/machine/wait.ts';
import { median } from './median.ts';
import { eachSession } from './sessions.ts';
import { seconds, withLimit } from './table.ts';
import { DSC } from './workspace.ts';

const SAVES = 3;

/** @returns the lines of the report */
export async function measureOnCall(): Promise<string[]> {
  const tables = await eachSession(async (session, lang) => {
    const { id, scenario } = await loadIncident(String(session));
    const root = createTemporaryFolder('bench');
    spawnSync(process.execPath, [DSC, 'oncall', id, '--lang', lang], { cwd: root });
    const times = await timeSaves(join(root, 'on-call', id), [scenario.slice(0, -1), scenario]).finally(() =>
      removeFolder(root),
    );
    const limit = { atMost: lang === 'ts' ? 1_000 : 2_000 };
    return [
      ['our scenario without its last step', withLimit(times[0]!, seconds, limit)],
      ['our whole scenario, which also runs on the fix', withLimit(times[1]!, seconds, limit)],
    ];
  });
  return [
    `From saving a scenario to its verdict, with all seeds. Each time is the median of ${SAVES} saves.`,
    ...tables,
  ];
}

/** @returns the median for each scenario, ms */
async function timeSaves(folder: string, scenarios: readonly (readonly string[])[]): Promise<number[]> {
  const child = spawn(process.execPath, [DSC, 'verify', '--watch'], { cwd: folder });
  let output = '';
  child.stdout.on('data', (text) => {
    output += text;
  });
  const verdict = () =>
    until(() => output.includes('whenever you save'), { withinMs: 60_000, what: 'a verdict', everyMs: 5 });
  try {
    await verdict();
    const times = scenarios.map((): number[] => []);
    for (let save = 0; save < SAVES; save++) {
      for (const [index, lines] of scenarios.entries()) {
        output = '';
        const began = performance.now();
        await writeFile(join(folder, 'scenario.txt'), lines.join('\n'));
        await verdict();
        times[index]!.push(performance.now() - began);
      }
    }
    return times.map(median);
  } finally {
    child.kill('SIGINT');
    await once(child, 'exit');
  }
}
