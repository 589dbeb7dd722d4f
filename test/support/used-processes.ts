import { join } from 'node:path';
import { openStack } from '../../src/session/session-target.ts';
import { courseWithProgram, FROM_CLIENT, JOURNAL } from './small-program.ts';

export const MINE = { [join('node1', JOURNAL)]: FROM_CLIENT };

/** Nodes on processes, with a client's data and a setting. */
export async function usedProcesses() {
  const course = await courseWithProgram(3);
  const stack = await course.start('--runtime process --set VNODES=7');
  await stack.writeData('node1', JOURNAL, Buffer.from(FROM_CLIENT));
  const vnodes = async () => {
    const running = (await openStack(course.home))!;
    const asking = running.services.map(async (node) => (await running.health(node, 60_000))!.vnodes);
    return (await Promise.all(asking)).join();
  };
  return { ...course, stack, vnodes };
}
