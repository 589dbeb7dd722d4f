/** Provided code neither spins nor floods a peer, whatever a learner's function does or leaves on disk. */
import assert from 'node:assert/strict';
import { ChatClient } from '../../../../lessons/chat/client.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../../../lessons/chat/servers.ts';
import { longTimeouts } from '../../../../lessons/chat/settings.ts';
import { Queue } from '../../../../lessons/session-02/queue.ts';
import { poisoned } from '../../../../lessons/session-02/settings.ts';
import type { CaseGroup } from './case.ts';

const misnumberedRoom: CaseGroup = {
  title: 'a chat that numbers its messages from 0',
  session: 7,
  kind: 'snapshot',
  services: SERVERS,
  bug: {
    typescript: { file: 'chat/sequence.ts', replace: [['lastNumber + 1', 'lastNumber']] },
    python: { file: 'chat/sequence.py', replace: [['last_number + 1', 'last_number']] },
  },
  cases: [
    {
      name: 'refuses a join at the other server, instead of asking for the history forever',
      settings: longTimeouts,
      async run(context) {
        const roomId = ROOM_BY_SEQUENCER.chat2;
        for (const clientMessageId of ['a', 'b', 'c']) {
          const draft = { roomId, userId: 'bob', content: 'hi', clientMessageId };
          await context.node('chat2').call('POST', '/_publish', draft);
        }
        const alice = await ChatClient.connect(context, 'chat1', 'alice');
        const join = () => alice.socket.send({ type: 'join', roomId });
        const { message } = await alice.expectError('internal', 'a join', join);
        assert.match(message, /is stuck at 1\. .* chat2 sent these numbers: 1\.$/);
        assert.equal((await context.proxy.messages({ path: '/_subscribe' })).length, 2);
      },
    },
  ],
};

const leaseThatStays: CaseGroup = {
  title: "a broker that doesn't end an expired lease",
  session: 2,
  kind: 'snapshot',
  services: ['broker'],
  bug: {
    typescript: {
      file: 'workqueue/broker.ts',
      replace: [['makePending(entry, now);', "entry.task.status = 'failed';"]],
    },
    python: {
      file: 'workqueue/broker.py',
      replace: [['make_pending(entry, now)', 'entry.task.status = TaskStatus.FAILED']],
    },
  },
  cases: [
    {
      name: "doesn't expire it over and over while workers wait",
      settings: { ...poisoned, MAX_RETRIES: '1000' },
      async run(context) {
        const queue = new Queue(context, poisoned);
        const { task } = await queue.leaseNew('abandoned');
        await Promise.all([queue.lease('w2', 1000), queue.lease('w3', 1000)]);
        const { retries } = (await context.node('broker').call('GET', `/task/${task.id}`)).body;
        assert.ok(retries >= 1 && retries < 10, `the lease expired ${retries} times`);
      },
    },
  ],
};

const brokerThatNeverWaits: CaseGroup = {
  title: "a worker whose broker doesn't hold requests",
  session: 2,
  kind: 'snapshot',
  services: ['broker', 'worker1'],
  bug: {
    typescript: { file: 'workqueue/broker.ts', replace: [['now() + waitMs', 'now()']] },
    python: { file: 'workqueue/broker.py', replace: [['1000 + wait_ms', '1000']] },
  },
  cases: [
    {
      name: 'pauses between its requests',
      settings: poisoned,
      async run(context) {
        await context.elapse(1000);
        const { length } = await context.proxy.messages({ path: '/lease' });
        assert.ok(length > 1 && length < 20, `it asked ${length} times in a second`);
      },
    },
  ],
};

export const learnersBugGroups: CaseGroup[] = [misnumberedRoom, leaseThatStays, brokerThatNeverWaits];
