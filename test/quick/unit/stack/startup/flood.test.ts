import { expect, test } from 'vitest';
import { floodOf } from '../../../../../src/stack/startup/flood.ts';

/** A fake node's output per measurement. The last value repeats. */
function printing(...measurements: string[][]) {
  return {
    markLog: async () => 0,
    printedSince: async () => (measurements.length > 1 ? measurements.shift()! : measurements[0]!),
  };
}

const flood = Array.from({ length: 20_000 }, () => 'x');

test('a node that prints endlessly is detected, even if its log has just been emptied', async () => {
  expect(await floodOf(printing([], flood), 'node1')).toMatch(/^about [\d,]+ lines a second$/);
});

test("a node that prints a few lines isn't reported", async () => {
  expect(await floodOf(printing(['ready']), 'node1')).toBeUndefined();
});
