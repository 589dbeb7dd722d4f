import { expect, test } from 'vitest';
import type { Runtime } from '../../../../../src/stack/runtime.ts';
import { findOlderImage } from '../../../../../src/stack/startup/older-image.ts';

test.each([
  ['20.1.0', 'TypeError: map.getOrInsert is not a function', true],
  ['20.1.0', 'ReferenceError: Temporal is not defined', true],
  ['20.1.0', "TypeError: Cannot read properties of undefined (reading 'term')", false],
  ['20.1.0', 'SyntaxError: Unexpected end of JSON input', false],
  [process.versions.node, 'TypeError: map.getOrInsert is not a function', false],
])('an image with Node %s could explain "%s": %s', async (NODE_VERSION, message, expected) => {
  const runtime = { containers: async () => [{ name: 'node1', environment: { NODE_VERSION } }] };
  const older = await findOlderImage(runtime as unknown as Runtime, 'node1', { message });
  expect(older !== undefined).toBe(expected);
});
