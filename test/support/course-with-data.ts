import { vi } from 'vitest';
import { pythonEnvironment } from '../../src/machine/python.ts';
import { courseIn } from './course-folder.ts';
import { dsc } from './dsc.ts';
import { MadeUpEngine } from './made-up-engine.ts';
import { temporaryFolder } from './temporary-folder.ts';

/**
 * A course folder in session 3, whose nodes run in a made-up engine, and have the learner's data.
 * @param flags for `dsc start`
 */
export async function courseWithData(...flags: string[]) {
  const course = await courseIn(await temporaryFolder(), '3');
  const engine = await MadeUpEngine.start();
  const { exitCode, stderr } = await dsc(['start', '--runtime', 'docker', ...flags], course);
  if (exitCode !== 0) throw new Error(stderr);
  for (const [name, labels] of engine.volumes) if (name.includes('-data')) labels.content = 'mine';
  const hasData = () => [...engine.volumes.values()].some(({ content }) => content === 'mine');
  return { course, hasData };
}

/** A made-up engine comes with an empty cache. Call this first, so that dsc doesn't install Python's packages again. */
export async function reusePython(): Promise<void> {
  vi.stubEnv('DSC_READY_PYTHON', await pythonEnvironment(() => {}));
}
