import type { ImpactDetector, Incident } from '../../src/verify/authoring.ts';

const MAX_RETRIES = 1;

const neverGivenUp: ImpactDetector = ({ calls }) => {
  const tasks = calls.flatMap(({ response }) => response?.body?.task ?? response?.body ?? []);
  const task = tasks.find(({ retries, status }) => retries > MAX_RETRIES && status !== 'failed');
  return (
    task && `${task.id} has failed ${task.retries} times, and it's ${task.status} instead of a dead letter`
  );
};

export const incident: Incident = {
  title: 'One job keeps coming back',
  ticket: `Our job \`report\` was started four times last night, and it held up all the others. You said that
a job gets only one retry!

The queue has a broker and worker1, and a lease lasts 2 s. The worker does one job at a time, and
keeps extending its lease while it works. With \`data.op=sleep\`, a job takes \`data.ms\`. With
\`data.op=fail\`, it throws \`data.times\` times.`,
  goal: 'the broker shows a job that has failed twice, and is still being tried',
  examples: {
    'Add a long job': 'call broker POST /task id=report data.op=sleep data.ms:=60000',
    'Look at it': 'call broker GET /task/report',
  },
  nodes: ['broker', 'worker1'],
  settings: { LEASE_MS: '2000', MAX_RETRIES: String(MAX_RETRIES), BACKOFF_BASE_MS: '200' },
  changes: [
    {
      title: 'Fewer false dead letters',
      reason: "Half of last week's dead letters were good jobs that never threw an error.",
      isCause: true,
      typescript: [
        [
          'workqueue/broker.ts',
          `      if (entry.task.retries > this.#settings.maxRetries) bury(entry);
      else makePending(entry, now);`,
          '      makePending(entry, now);',
        ],
      ],
      python: [
        [
          'workqueue/broker.py',
          `            if entry.task.retries > self._settings.max_retries:
                bury(entry)
            else:
                make_pending(entry, now)`,
          '            make_pending(entry, now)',
        ],
      ],
    },
    {
      title: 'Put the usual case first',
      reason: 'Most failed jobs are retried, and the code should read that way.',
      typescript: [
        [
          'workqueue/broker.ts',
          `    if (entry.task.retries > this.#settings.maxRetries) bury(entry);
    else makePending(entry, nowMs() + pause);`,
          `    if (entry.task.retries - 1 < this.#settings.maxRetries) makePending(entry, nowMs() + pause);
    else bury(entry);`,
        ],
      ],
      python: [
        [
          'workqueue/broker.py',
          `        if entry.task.retries > self._settings.max_retries:
            bury(entry)
        else:
            make_pending(entry, now_ms() + pause)`,
          `        if entry.task.retries - 1 < self._settings.max_retries:
            make_pending(entry, now_ms() + pause)
        else:
            bury(entry)`,
        ],
      ],
    },
    {
      title: 'Retry failed jobs sooner',
      reason: 'Most errors are over in a moment.',
      settings: { BACKOFF_BASE_MS: '50' },
    },
    {
      title: 'Extend leases more often',
      reason: 'One lost extension came too close to costing a worker its lease.',
      typescript: [['workqueue/work-loop.ts', '  }, worker.leaseMs / 3);', '  }, worker.leaseMs / 4);']],
      python: [['workqueue/work_loop.py', '/ 3 / 1000', '/ 4 / 1000']],
    },
  ],
  impact: neverGivenUp,
  scenario: [
    'call broker POST /task id=report data.op=sleep data.ms:=60000',
    'wait 1s',
    'restart worker1',
    'wait 3s',
    'restart worker1',
    'wait 3s',
    'call broker GET /task/report',
  ],
  variations: [
    {
      scenario: [
        'call broker POST /task id=backup data.op=sleep data.ms:=9000',
        'kill worker1',
        'restart worker1',
        'wait 1s',
        'kill worker1',
        'wait 3s',
        'call broker GET /task/backup',
      ],
      bulk: { afterLine: 2, summary: 'a month passes', steps: [], skipMs: 31 * 24 * 3_600_000 },
    },
    {
      scenario: [
        'call broker POST /task id=resize data.op=sleep data.ms:=2000',
        'kill worker1',
        'wait 5s',
        'restart worker1',
        'wait 500ms',
        'kill worker1',
        'wait 3s',
        'call broker GET /task/resize',
      ],
    },
    {
      scenario: [
        'call broker POST /task id=import data.op=sleep data.ms:=9000',
        'restart worker1',
        'wait 3s',
        'kill worker1',
        'restart broker',
        'restart worker1',
        'wait 1s',
        'kill worker1',
        'wait 3s',
        'call broker GET /task/import',
      ],
    },
  ],
  lastNight: [
    // The job throws twice.
    ['call broker POST /task id=mail data.op=fail data.times:=9', 'wait 1s', 'call broker GET /task/mail'],
    // The worker dies once.
    [
      'call broker POST /task id=backup data.op=sleep data.ms:=1000',
      'restart worker1',
      'wait 4s',
      'call broker GET /task/backup',
    ],
    // The worker dies again and again.
    [
      'restart broker',
      'wait 1s',
      'call broker POST /task id=report data.op=sleep data.ms:=2500',
      'restart worker1',
      'wait 2500ms',
      'restart worker1',
      'wait 2500ms',
      'restart worker1',
      'wait 2500ms',
      'call broker GET /task/report',
      'wait 3s',
    ],
    // A lease runs out, and then the job throws.
    [
      'pause worker1',
      'call broker POST /task id=invoice data.op=fail data.times:=9',
      'wait 3s',
      'resume worker1',
      'wait 1s',
      'call broker GET /task/invoice',
    ],
    // The worker is out of reach for less than a lease.
    [
      'call broker POST /task id=export data.op=sleep data.ms:=2000',
      'isolate worker1',
      'wait 800ms',
      'heal',
      'wait 2s',
      'call broker GET /task/export',
    ],
  ],
  hints: {
    reproduce: [
      `Last night, the job \`mail\` failed, too, and it became a dead letter as promised. How did the
broker learn about its failures?`,
      "A worker that dies can't report a failure. The broker only sees a lease run out.",
      `Add a long job. Restart the worker while it has the job, and wait for longer than a lease. Do
that twice, and then look at the job.`,
    ],
    fix: `A job can fail in two ways. Compare what the broker does with the count of retries in each.`,
  },
  answer: `Since change 1, an expired lease never makes a dead letter. But a job that kills its worker
can fail in no other way, so it's handed out forever. That's called a poison message. The broker can't
tell a deploy from a crash, so both have to count. To protect good jobs, allow more retries.`,
  realCase: {
    shares: 'cause',
    text: `In 2018, a user of Bee-Queue, a job queue for Node.js, reported a job that crashed whichever
instance ran it. The queue took it for stalled, and handed it out again, without any limit.`,
    source: 'https://github.com/bee-queue/bee-queue/issues/106',
  },
  interview: [
    {
      question: "Why didn't a job that throws an error show this bug?",
      answer: 'Its worker survives and reports the failure, and that path still had the limit.',
    },
    {
      question: 'Would ten more workers have helped?',
      answer: 'Hardly. The job would kill one after another, along with whatever else they were doing.',
    },
    {
      question: 'What does your fix cost?',
      answer: `A good job can become a dead letter through bad luck, so someone has to watch those, and retry
them.`,
    },
  ],
};
