import type { CheckContext } from '../../src/verify/authoring.ts';
import { repeatUntil } from '../shared/repeat-until.ts';
import { KeyValues } from './key-values.ts';

/** Waits until a node has this value in its own copy. Only an eventual read can tell. */
export async function expectEventually(
  context: CheckContext,
  node: string,
  key: string,
  value: unknown,
): Promise<void> {
  const store = new KeyValues(context);
  await repeatUntil(
    context,
    `GET /${key}?consistency=eventual at ${node} returns ${JSON.stringify(value)}`,
    () => store.get(node, key, { level: 'eventual' }),
    ({ status, body }) => status === 200 && body?.value === value,
    { withinMs: 5_000, impact: `${node} still doesn't return ${key} = ${JSON.stringify(value)}` },
  );
}
