import { expect, test, vi } from 'vitest';
import { FlowControl } from '../../../../../solutions/consensus/flow-control.ts';

test("a large entry that waits for a silent peer isn't serialized for every heartbeat", () => {
  const toJSON = vi.fn(() => 'x'.repeat(500_000));
  const entry = { index: 1, term: 1, command: { key: 'k', value: { toJSON } } };
  const flowControl = new FlowControl();
  const heartbeat = () => {
    const data = { prevLogIndex: 0, prevLogTerm: 0, entries: [entry], leaderCommit: 0, round: 0 };
    return flowControl.limit({ type: 'AppendEntries', term: 1, from: 'node1', to: 'node2', data });
  };
  flowControl.ended(heartbeat(), 'silence');
  toJSON.mockClear();
  expect(heartbeat().data).toMatchObject({ entries: [] });
  expect(toJSON).not.toHaveBeenCalled();
});
