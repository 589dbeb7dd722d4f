import type { Evidence, Experiment } from '../../src/verify/authoring.ts';
import { count } from '../shared/count.ts';
import { parseJson } from '../shared/parse-json.ts';
import type { Task } from './queue.ts';

const SLOW_TASK = 'dsc call broker POST /task data.op=sleep data.ms:=8000';
const POISON = 'dsc call broker POST /task data.op=fail data.times:=99';

export const experiments: Experiment[] = [
  {
    exercise: '3.5',
    task: 'Pause a worker in the middle of a task, and resume it after its lease has run out.',
    outcome: "Another worker got the task, and the broker refused the first one's report.",
    async observe(evidence) {
      const reports = await evidence.messages({ to: 'broker', path: '/task/' });
      const refused = reports.findLast(({ path, status }) => path.endsWith('/complete') && status === 409);
      if (refused) {
        const id = taskIn(refused.path);
        const task = await evidence.read<Task>('broker', `/task/${encodeURIComponent(id)}`);
        if (task?.status === 'completed') {
          return {
            seen: [
              `${refused.from} reported task ${id} and got a 409 ${parseJson(refused.response)?.error}.`,
              `The task has ${task.worker}'s result, after ${count(task.retries, 'failed delivery', 'failed deliveries')}.`,
            ],
          };
        }
        return { missing: `nobody has completed task ${id} yet.`, next: 'Wait a moment, and look again.' };
      }
      const paused = evidence.nodes.find(({ state }) => state.status === 'paused')?.name;
      const [task] = (await evidence.read<Task[]>('broker', '/tasks?status=processing')) ?? [];
      if (paused && task?.worker === paused) {
        return {
          missing: `the lease of ${paused} hasn't run out yet.`,
          next: 'Wait five seconds, and look again.',
        };
      }
      const missing = 'no worker has reported a task too late.';
      if (paused) return { missing, next: `dsc chaos resume ${paused}` };
      return { missing, next: task ? `dsc chaos pause ${task.worker}` : SLOW_TASK };
    },
  },
  {
    exercise: '3.7',
    task: 'Give the queue a task that always fails.',
    outcome: 'The broker kept trying, with longer and longer pauses, and then set the task aside.',
    async observe(evidence) {
      const dead = ((await evidence.read<Task[]>('broker', '/tasks?status=failed')) ?? []).at(-1);
      if (!dead) {
        const tasks = (await evidence.read<Task[]>('broker', '/tasks')) ?? [];
        const failing = tasks.findLast(({ status, retries }) => status !== 'completed' && retries > 0);
        return failing
          ? {
              missing: `task ${failing.id} has failed ${count(failing.retries, 'time')}.`,
              next: 'Wait a moment, and look again.',
            }
          : { missing: 'no task has used up its retries.', next: POISON };
      }
      const starts = (await deliveries(evidence)).filter(({ id }) => id === dead.id).map(({ at }) => at);
      const pauses = starts.slice(1).map((at, index) => `${Math.round(at - starts[index]!)} ms`);
      return {
        seen: [
          `Task ${dead.id} is a dead letter after ${count(dead.retries, 'failed delivery', 'failed deliveries')}.`,
          ...(pauses.length > 0 ? [`Time from one delivery to the next: ${pauses.join(', ')}.`] : []),
        ],
      };
    },
  },
  {
    exercise: '3.8',
    task: 'Kill the broker while there is work to do, and start it again.',
    outcome:
      'The new broker has every task that the old one promised to keep, and no finished task was done again.',
    async observe(evidence) {
      const lives = (await evidence.changes()).filter(({ node }) => node === 'broker');
      const death = lives.findLast(({ state }) => state === 'ended');
      const birth = lives.at(-1);
      if (!death) return { missing: "the broker hasn't died yet.", next: 'dsc chaos kill broker' };
      if (birth?.state !== 'started')
        return { missing: 'the broker is dead.', next: 'dsc chaos restart broker' };
      const given = await deliveries(evidence);
      const before = new Set(given.filter(({ at }) => at < death.at).map(({ id }) => id));
      if (before.size === 0) {
        return {
          missing: "the old broker hadn't given out any tasks.",
          next: `${SLOW_TASK}, and then dsc chaos kill broker`,
        };
      }
      const tasks = (await evidence.read<Task[]>('broker', '/tasks')) ?? [];
      const lost = [...before].filter((id) => !tasks.some((task) => task.id === id));
      if (lost.length > 0) {
        return {
          missing: `the new broker has lost ${lost.join(', ')}.`,
          next: 'Check when your code calls sync, with dsc verify.',
        };
      }
      const done = (await evidence.messages({ to: 'broker', path: '/task/' }))
        .filter(
          ({ path, status, returnedAt }) =>
            path.endsWith('/complete') && status === 200 && returnedAt! < death.at,
        )
        .map(({ path }) => taskIn(path));
      const again = done.filter((id) => given.some((grant) => grant.id === id && grant.at > birth.at));
      if (again.length > 0) {
        return {
          missing: `${again.join(', ')} had been completed, and was given out again.`,
          next: 'Check when your code calls sync, with dsc verify.',
        };
      }
      return {
        seen: [
          `The broker was gone for ${((birth.at - death.at) / 1000).toFixed(1)} s. It then read ${count(Number(birth.more.tasks), 'task')} from its disk.`,
          `${count(new Set(done).size, 'task')} had been completed, and stayed that way.`,
        ],
      };
    },
  },
];

/** Which task was given out when, oldest first. */
async function deliveries(evidence: Evidence): Promise<{ id: string; at: number }[]> {
  const leases = await evidence.messages({ to: 'broker', path: '/lease' });
  return leases.flatMap(({ status, response, respondedAt }) =>
    status === 200 ? { id: String(parseJson(response)?.task?.id), at: respondedAt! } : [],
  );
}

function taskIn(path: string): string {
  return decodeURIComponent(path.split('/')[2]!);
}
