import { expect, test } from 'vitest';
import { solutionOf } from '../../../../../../src/course/derive/derive-tree.ts';
import { requireSignatures } from '../../../../../../src/verify/functions/explaining/changed-signature.ts';
import type { TestCase } from '../../../../../../src/verify/functions/test-case.ts';
import type { Setup } from '../../../../../../src/verify/pool/jobs.ts';

async function withGroupIn(file: string) {
  const typescript = new Map(await solutionOf('typescript', 2));
  typescript.set('workqueue/broker.ts', `${typescript.get('workqueue/broker.ts')}// mine\n`);
  typescript.set(
    file,
    typescript.get(file)!.replace('payload: unknown)', 'payload: unknown, group: string)'),
  );
  const testCase = { given: { broker: { class: 'workqueue/broker#Broker' } }, calls: [{ name: 'enqueue' }] };
  const setup = { lesson: { number: 2 }, texts: { typescript } };
  return requireSignatures(testCase as unknown as TestCase, 'typescript', setup as unknown as Setup);
}

test("a new parameter matters in the method that dsc calls, and not in another class's namesake", async () => {
  await expect(withGroupIn('workqueue/broker.ts')).rejects.toThrow('has changed');
  await expect(withGroupIn('workqueue/queue.ts')).resolves.toBeUndefined();
});
