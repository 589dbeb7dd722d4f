import { expect, test } from 'vitest';
import { CheckOutputFilter, IdleTraffic, mergeByTime } from '../../../../src/session/merged-logs.ts';
import { HEADINGS, type LogLine, logHeading } from '../../../../src/stack/runtime.ts';

const line = (node: string, at: number | null, text: string): LogLine => ({ node, at, text });
const trace = (ts: number) => JSON.stringify({ ts, event: 'apply' });

function shown(logs: LogLine[][], isLent = false): string[] {
  const filter = new CheckOutputFilter(() => isLent);
  const kept = mergeByTime(logs).flatMap((each) => filter.take(each) ?? []);
  return kept.map((each) => (each === 'folded' ? each : `${each.node} ${each.text}`));
}

test("lines are merged by time, and a trace line's own time counts more than when dsc saw it", () => {
  const a = [line('a', 25, 'one'), line('a', 25, trace(10)), line('a', null, 'just printed')];
  const b = [line('b', 5, 'zero'), line('b', 20, 'two'), line('b', 90, 'three')];
  expect(shown([a, b])).toEqual(['b zero', 'a one', `a ${trace(10)}`, 'b two', 'b three', 'a just printed']);
});

test("a node's lines stay in order if its clock goes back", () => {
  expect(shown([[line('a', 1, trace(50)), line('a', 2, trace(40))]])).toEqual([
    `a ${trace(50)}`,
    `a ${trace(40)}`,
  ]);
});

test('a run of the checks is one line, and new code that arrived with it is still announced', () => {
  // In Docker, a heading has the time of the line before it.
  const log = (node: string, at: number, news: string) => [
    line(node, at, 'before'),
    line(node, at, logHeading(news)),
    line(node, at + 10, 'checked'),
    line(node, at + 10, logHeading(HEADINGS.checksEnd)),
    line(node, at + 20, 'after'),
  ];
  expect(
    shown([log('a', 1, `${HEADINGS.checksBegin}; ${HEADINGS.newCode}`), log('b', 2, HEADINGS.checksBegin)]),
  ).toEqual(['a before', 'b before', 'folded', `a ${logHeading(HEADINGS.newCode)}`, 'a after', 'b after']);
});

test('a wipe is announced, even if it comes with the end of the checks', () => {
  const headings = [HEADINGS.checksBegin, `${HEADINGS.checksEnd}; ${HEADINGS.wiped}`, HEADINGS.wiped];
  const wiped = `a ${logHeading(HEADINGS.wiped)}`;
  expect(shown([headings.map((words) => line('a', 1, logHeading(words)))])).toEqual(['folded', wiped, wiped]);
});

test("idle traffic is counted, but not a client's request, another message, or a printed line", () => {
  const message = (event: string, from: string, type = 'POST /raft') =>
    JSON.stringify({ ts: 1, event, msg: { type, from } });
  const routine = ['send', 'recv', 'timeout'].map((event) => message(event, 'node1'));
  const others = [
    message('recv', 'client'),
    message('send', 'node1', 'POST /kv'),
    trace(1),
    'send POST /raft',
  ];
  const idle = new IdleTraffic('consensus');
  expect([...routine, ...others].filter((text) => !idle.take(line('a', 1, text)))).toEqual(others);
  expect(idle.flush()).toContain('3 lines of routine traffic (1 unanswered)');
  expect(idle.flush()).toBeUndefined();
  // A count would be no shorter than a single line.
  idle.take(line('a', 1, routine[0]!));
  expect(idle.flush()).toEqual(line('a', 1, routine[0]!));
});

test("after a gap, the stack's record says whether the checks have the node", () => {
  const afterGap = { ...line('a', 2, 'later'), afterGap: true };
  expect(shown([[line('a', 1, logHeading(HEADINGS.checksBegin)), afterGap]])).toEqual(['folded', 'a later']);
  expect(shown([[afterGap]], true)).toEqual(['folded']);
});
