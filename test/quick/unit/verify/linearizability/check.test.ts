import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { checkHistory } from '../../../../../src/verify/linearizability/check.ts';
import {
  HistoryRecorder,
  historyUntil,
  type KeyValueOperation,
} from '../../../../../src/verify/linearizability/history.ts';
import { DONE, found, MISSING } from '../../../../../src/verify/linearizability/key-value.ts';

/** Twelve appends at once, and a response that none of their 479,001,600 orders explains. */
function hardHistory(): KeyValueOperation[] {
  const texts = Array.from({ length: 12 }, (_, index) => `${index};`);
  const appends = texts.map(
    (text, index): KeyValueOperation => ({
      client: String(index),
      input: { kind: 'append', key: 'x', text },
      called: index,
      response: { at: 100, output: DONE },
    }),
  );
  const response = { at: 300, output: found(`${texts.join('')}!`) };
  return [...appends, { client: '12', input: { kind: 'get', key: 'x' }, called: 200, response }];
}

describe('a check', () => {
  test('says that it does not know when its budget is used up, and lets the event loop run', async () => {
    // This clock moves only when the event loop gets a turn.
    vi.useFakeTimers({ toFake: ['performance'] });
    const timer = setInterval(() => vi.advanceTimersByTime(50), 1);
    onTestFinished(() => {
      clearInterval(timer);
      vi.useRealTimers();
    });
    expect(await checkHistory(hardHistory(), { budgetMs: 200 })).toEqual({ verdict: 'unknown' });
    expect(performance.now()).toBe(250);
  });

  test('finds the part that is wrong even if another part is too hard to judge', async () => {
    const read: KeyValueOperation = {
      client: '1',
      input: { kind: 'get', key: 'other' },
      called: 0,
      response: { at: 1, output: found('never written') },
    };
    expect(await checkHistory([...hardHistory(), read], { budgetMs: 60_000 })).toEqual({
      verdict: 'not-linearizable',
      part: 'other',
      operations: [read],
    });
  });
});

describe('recording', () => {
  const record = () => {
    let time = 0;
    const recorder = new HistoryRecorder(() => ++time);
    return { recorder, get: () => recorder.begin('1', { kind: 'get', key: 'x' }) };
  };

  test('keeps calls and responses in order, leaves unknown outcomes open, and drops what was refused', () => {
    const { recorder, get } = record();
    const [first, second, third] = [get(), get(), get()];
    get();
    second.refused();
    first.ok(MISSING);
    third.unknown();
    const input = { kind: 'get', key: 'x' };
    expect(recorder.operations()).toEqual([
      { client: '1', input, called: 1, response: { at: 5, output: MISSING } },
      { client: '1', input, called: 3 },
      { client: '1', input, called: 4 },
    ]);
    expect(() => first.unknown()).toThrow('an operation of 1 was ended twice');
  });

  test('what is known at a given time: the calls made and the responses received by then', () => {
    const { recorder, get } = record();
    const [first, second] = [get(), get()];
    first.ok(MISSING);
    second.ok(DONE);
    get();
    const known = historyUntil(recorder.operations(), 3);
    expect(known.map(({ called, response }) => [called, response?.at])).toEqual([
      [1, 3],
      [2, undefined],
    ]);
  });
});
