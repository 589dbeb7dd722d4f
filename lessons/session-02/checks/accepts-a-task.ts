import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { expectRefused } from '../../shared/bad-requests.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const LARGE = 200_000;

const NOT_FOUND: Hints = [
  'No task has this id. How does the client find out?',
  'If there is no such task, throw an HttpError with 404 and "not_found".',
];

export const check: Check = {
  id: 'accepts-a-task',
  property: 'A task you post can be read back exactly as you sent it',
  hints: [
    'What does the client learn from the response to POST /task, and where does GET /task/:id look?',
    'Look at enqueue in the broker: newTask creates the task, #tasks.add keeps it. Store the payload as it came, even if it is null.',
    "`newTask` creates the task. Keep it where `get` can find it by its id, with the payload as it came, even if that's null.",
  ],
  chapter: 'fundamentals/03-queue-system.md#producer-and-consumer',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    await postAsCurlDoes(context, queue);
    const payloads = makePayloads();
    for (const payload of payloads) {
      const { id } = await queue.add(payload);
      context.expectEqual((await queue.task(id)).payload, payload, `the payload of ${id}`);
    }
    await withHints(NOT_FOUND, () =>
      expectRefused(context, 'broker', ['GET', '/task/unknown', undefined, 404, 'not_found']),
    );
    context.fact(`${payloads.length} payloads came back unchanged, one of them ${LARGE / 1000} kB`);
  },
};

/** Posts a task with the command in the README: curl sends JSON, but says it's a form. */
async function postAsCurlDoes(context: CheckContext, queue: Queue): Promise<void> {
  const ids: string[] = [];
  for (const _ of [1, 2]) {
    const response = await queue.broker.call('POST', '/task', undefined, {
      raw: '{"data": "test"}',
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
    });
    context.expectStatus(response, 201, `curl -X POST /task -d '{"data": "test"}'`);
    const { id, payload, status, retries } = queue.readTask(response.body, 'the response to POST /task');
    context.expectEqual(
      { payload, status, retries },
      { payload: 'test', status: 'pending', retries: 0 },
      'a new task',
    );
    const kept = await queue.task(id);
    context.expectEqual(
      [kept.id, kept.payload, kept.createdAt],
      [id, 'test', response.body.createdAt],
      `GET /task/${id}`,
    );
    ids.push(id);
  }
  context.expect(ids[0] !== ids[1], {
    expected: 'two tasks have different ids',
    seen: `both are called ${ids[0]}`,
  });
}

function makePayloads(): unknown[] {
  return [
    null,
    false,
    0,
    '',
    [],
    {},
    'Grüße, 日本語, 👩‍🍳, \u0000 and "quotes"',
    {
      op: 'order',
      items: [{ dish: 'pizza', extras: ['ham', null, { deep: [[[1.5, -2]]] }] }],
      note: '\\ \n',
    },
    { large: 'x'.repeat(LARGE) },
  ];
}
