import { createHash as genuine } from 'node:crypto';
import { expect, test } from 'vitest';
import * as small from '../../../../../../src/simulator/browser/modules/hash.ts';

const createHash = small.createHash as unknown as typeof genuine;

test("the small SHA-256 for pages gives the same hashes as Node's", () => {
  // A block has 64 bytes, and the last nine of a message's blocks are taken.
  const texts = ['', 'garden', 'grüße', ...Array.from({ length: 130 }, (_, length) => 'x'.repeat(length))];
  for (const text of texts) {
    expect(createHash('sha256').update(text).digest('hex')).toBe(
      genuine('sha256').update(text).digest('hex'),
    );
  }
  const number = genuine('sha256').update('garden').digest().readUInt32BE(0);
  expect(createHash('sha256').update('garden').digest().readUInt32BE(0)).toBe(number);
});
