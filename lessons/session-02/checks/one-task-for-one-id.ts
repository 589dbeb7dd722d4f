import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { brief } from '../../shared/brief.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const COPIES = 8;

const OTHER_DATA: Hints = [
  'The id is known, but the data is different. How does your code compare the two, and what does it do then?',
  'Compare payloads with sameJson, and leave the first one as it is.',
];

export const check: Check = {
  id: 'one-task-for-one-id',
  property: 'Posting the same task twice creates one task, and a different task with the same id is refused',
  hints: [
    'A client that got no response sends the task again. How can the broker recognize it?',
    'Look at enqueue: what happens between looking the id up and adding the task, and is there an await? Compare payloads with sameJson.',
  ],
  chapter: 'fundamentals/03-queue-system.md#one-task-for-one-id',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    await oneAfterTheOther(context, queue);
    await allAtOnce(context, queue);
    await withHints(OTHER_DATA, () => otherData(context, queue));
  },
};

async function oneAfterTheOther(context: CheckContext, queue: Queue): Promise<void> {
  const data = { order: context.unique('order'), items: [1, 2] };
  const first = await queue.add(data);
  const again = await queue.broker.call('POST', '/task', { id: first.id, data });
  context.expectStatus(again, 200, `POST /task of ${first.id} for the second time`);
  context.expectEqual(again.body?.createdAt, first.createdAt, `"createdAt" of ${first.id}, posted again`);
  const raw = `{"data": {"items": [1.0, 2], "order": "${data.order}"}, "id": "${first.id}"}`;
  const reordered = await queue.broker.call('POST', '/task', undefined, {
    raw,
    headers: { 'content-type': 'application/json' },
  });
  context.expectStatus(
    reordered,
    200,
    `POST /task of ${first.id} with its fields in another order, and 1.0 for 1,`,
  );
  await expectOne(context, queue, first.id);
}

async function allAtOnce(context: CheckContext, queue: Queue): Promise<void> {
  const id = context.unique('copied');
  const responses = await Promise.all(
    Array.from({ length: COPIES }, () => queue.broker.call('POST', '/task', { id, data: id })),
  );
  for (const response of responses)
    context.expectStatus(response, [200, 201], `one of ${COPIES} posts of ${id} at once`);
  const creations = responses.filter(({ status }) => status === 201);
  const created = creations.length;
  context.expect(created === 1, {
    expected: `of ${COPIES} simultaneous posts of ${id}, one creates the task (201), and the others find it (200)`,
    seen: `${created} got a 201`,
    impact: `a client posts ${id} ${COPIES} times, and is told ${created} times that it's new`,
    shownBy: created > 1 ? [creations[0], creations[1]] : [responses[0]],
    about: { values: [id] },
  });
  await expectOne(context, queue, id);
  context.fact(`${COPIES} simultaneous copies created one task`);
}

/** 1 and True are equal in Python, and 1 and "1" are equal in a loose comparison. */
async function otherData(context: CheckContext, queue: Queue): Promise<void> {
  const pairs = [
    ['tea', 'coffee'],
    [1, true],
    [1, '1'],
    [null, 0],
    [
      [1, 2],
      [2, 1],
    ],
    [{ a: { b: [1, 2] } }, { a: { b: [1, 3] } }],
  ];
  for (const [data, other] of pairs) {
    const { id } = await queue.add(data);
    const response = await queue.broker.call('POST', '/task', { id, data: other });
    context.expectStatus(response, 409, `POST /task of ${id} with ${brief(other)} instead of ${brief(data)}`);
    context.expectEqual(response.body?.error, 'id_conflict', 'the error of a known id with different data');
    context.expectEqual((await queue.task(id)).payload, data, `the payload of ${id} after the refusal`);
  }
}

async function expectOne(context: CheckContext, queue: Queue, id: string): Promise<void> {
  const found = (await queue.tasks()).filter((task) => task.id === id);
  context.expect(found.length === 1, {
    expected: `GET /tasks lists ${id} once`,
    seen: `it lists it ${found.length} times`,
    shownBy: [queue.lastList(`has ${id} ${found.length} times`)],
    about: { values: [id] },
  });
}
