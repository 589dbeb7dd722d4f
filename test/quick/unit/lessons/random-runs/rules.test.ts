import { execa } from 'execa';
import { expect, test } from 'vitest';
import { type Call, type Cluster, type Disk, Node } from '../../../../../lessons/random-runs/node.ts';
import { type Read, type ReadLevel, RuleChecker } from '../../../../../lessons/random-runs/rules.ts';
import { rulesOf } from '../../../../../lessons/random-runs/texts.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { pythonEnvironment } from '../../../../../src/machine/python.ts';
import {
  CORRECT,
  type Memory,
  type TraceEntry,
  type TraceStep,
  WRONG,
} from '../../../../support/rule-traces.ts';

/** The first broken rule, and the index of the step that broke it. */
type Verdict = { step: number; rule: string; node: string; seen: string } | null;

/** python/tests/judge_traces.py does the same. */
function judge(trace: TraceStep[]): Verdict {
  const ids = ['a', 'b', 'c'];
  const disks = new Map<string, Disk>(
    ids.map((id) => [id, { term: 0, votedFor: null, log: [], commitIndex: 0 }]),
  );
  const host = { now: 0 };
  const events: unknown[] = [];
  const broken: { rule: string; node: string; seen: string }[] = [];
  const cluster = {
    ...{ ids, disks, host, events, majority: 2, topic: 'reads', mix: { rpcTimeoutMs: 300 } },
    fail: (rule: string, node: string, seen: string) => broken.push({ rule, node, seen }),
    note: () => events.push('note'),
    onTransition: () => {},
  } as unknown as Cluster;
  const rules = new RuleChecker(cluster, { valueOf: ({ value }: TraceEntry) => value });
  const start = (id: string) => {
    const node = new Node(id, undefined as never, disks.get(id)!, host.now);
    const memory: Memory = { ...node.disk, role: 'follower', leader: null };
    node.protocol = {
      status: () => ({ ...memory, lastIndex: memory.log.length }),
      termAt: (index: number) => memory.log[index - 1]?.term,
      entriesFrom: (index: number) => memory.log.slice(index - 1),
    } as never;
    return { node, memory };
  };
  const running = new Map(ids.map((id) => [id, start(id)]));
  let call!: Call;
  let read!: [Read, ReadLevel];
  for (const [step, [action, id, detail]] of trace.entries()) {
    const { node, memory } = running.get(id)!;
    if (action === 'change' || action === 'save') {
      const { term, votedFor, log } = Object.assign(memory, detail);
      if (action === 'save') Object.assign(node.disk, { term, votedFor, log });
      rules.onSaved(node);
      rules.observe(node);
    } else if (action === 'send') {
      call = { request: detail, sender: node, number: events.push('call') } as Call;
      rules.onSend(node, call.request);
      rules.onRequest(running.get(detail.to)!.node, call);
    } else if (action === 'respond') {
      const response = { term: memory.term, isAccepted: detail, body: {} };
      rules.onRespond(node, call, response);
      rules.onResponse(call, response);
    } else if (action === 'wait') {
      host.now += detail;
      rules.checkTimers(node);
    } else if (action === 'restart') running.set(id, start(id));
    else if (action === 'write') rules.onWrite(node);
    else if (action === 'refuse') rules.onRefused(node, 1);
    else if (action === 'acknowledge') rules.onAcknowledged(node, 1, 1, detail);
    else if (action === 'read') read = [rules.onRead(node, detail), detail];
    else if (action === 'serve') rules.onServed(node, ...read, detail);
    if (broken[0]) return { step, ...broken[0] };
  }
  return null;
}

test.each(Object.entries(CORRECT))('%s breaks no rule', (_, trace) => {
  expect(judge(trace)).toBeNull();
});

test.each(Object.entries(WRONG))('the rule %s breaks at the last step of its traces', (rule, traces) => {
  expect(traces.map(judge)).toMatchObject(traces.map(({ length }) => ({ rule, step: length - 1 })));
});

test('Python has the same rules, and reaches the same verdicts in the same words', {
  tags: 'python',
}, async () => {
  const traces = [...Object.values(CORRECT), ...Object.values(WRONG).flat()];
  const { stdout } = await execa(await pythonEnvironment(() => {}), ['-B', '-m', 'tests.judge_traces'], {
    cwd: packagePath('python'),
    input: JSON.stringify(traces),
  });
  const names = Object.keys({ ...rulesOf('raft'), ...rulesOf('store') }).sort();
  expect(JSON.parse(stdout)).toEqual({ names, verdicts: traces.map(judge) });
});
