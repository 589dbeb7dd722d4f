import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { NODES } from '../../store/nodes.ts';
import { ringRule } from '../ring-rule.ts';
import { ring } from '../settings.ts';
import { Store } from '../store.ts';

const LONGEST = 256;

export const check: Check = {
  id: 'any-key',
  property: "Any name of 1 to 256 bytes can be a key, unless it's reserved",
  hints: [
    'A key arrives percent-encoded in the path. Should you hash it in that form? And which names are reserved?',
    'ownersOf gets the decoded key. hash takes its UTF-8 bytes, in both languages.',
  ],
  chapter: 'promises/store.md#keys',
  services: NODES,
  settings: ring,
  async run(context: CheckContext) {
    const store = new Store(context);
    const rule = ringRule(NODES, { vnodes: 64, replicas: 1 });
    const mark = context.unique('k');
    const keys = [
      ` ${mark} with spaces `,
      `${mark}/slash?and#more&%25`,
      `${mark}ü日本👩`,
      // The same letter in two forms makes two keys.
      `${mark}\u00e9`,
      `${mark}e\u0301`,
      `${mark}`.padEnd(LONGEST, 'k'),
    ];
    for (const [n, key] of keys.entries()) {
      await store.write(NODES[n % 3]!, key, n);
      for (const node of NODES) await store.expectValue(node, key, n, 'an unusual name');
      for (const node of NODES) {
        context.expectEqual(
          await store.owners(node, key),
          rule(key),
          `the owners of ${key}, according to ${node},`,
        );
      }
    }
    for (const reserved of ['_own', 'health']) {
      const response = await store.put('node1', reserved, 1);
      context.expectStatus(response, 400, `PUT /${reserved}`);
      context.expectEqual(response.body?.error, 'reserved_key', `the error of PUT /${reserved}`);
    }
    const tooLong = await store.put('node2', 'k'.repeat(LONGEST + 1), 1);
    context.expectStatus(tooLong, 400, `PUT of a key of ${LONGEST + 1} bytes`);
    context.fact(`${keys.length} unusual names, one of them ${LONGEST} bytes long`);
  },
};
