import { describe, expect, test } from 'vitest';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { protectedNodes } from '../../suites/protected-nodes.ts';
import { needs } from '../../support/needs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

// In Python, the chat has a server of its own. test/ci/promises has the one that the other systems share.
for (const lang of ['ts', 'py']) describe(`session 7 in ${lang}`, needs(lang), () => protectedNodes(7, lang));

test('each stack of processes gets its own token', async () => {
  const runtime = new ProcessRuntime(await temporaryFolder());
  const model = { project: 'a', file: '', hash: '', services: [], volumes: [] };
  const [one, other] = [await runtime.place(model, []), await runtime.place(model, [])];
  expect(one.control!.token).not.toBe(other.control!.token);
});
