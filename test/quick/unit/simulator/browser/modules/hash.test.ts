import { createHash as genuine } from 'node:crypto';
import { expect, test } from 'vitest';
import * as small from '../../../../../../src/simulator/browser/modules/hash.ts';

const createHash = small.createHash as unknown as typeof genuine;

test("`createHash` for pages gives the same hashes as Node's", () => {
  for (const text of ['', 'garden', 'grüße']) {
    expect(createHash('sha256').update(text).digest('hex')).toBe(
      genuine('sha256').update(text).digest('hex'),
    );
  }
  const number = genuine('sha256').update('garden').digest().readUInt32BE(0);
  expect(createHash('sha256').update('garden').digest().readUInt32BE(0)).toBe(number);
});
