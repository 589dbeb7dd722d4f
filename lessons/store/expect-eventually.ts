import type { Trial } from '../../src/verify/authoring.ts';
import { repeatUntil } from '../shared/repeat-until.ts';
import { KeyValues } from './key-values.ts';

/** Waits until a node has this value in its own copy. Only an eventual read can tell. */
export async function expectEventually(
  trial: Trial,
  node: string,
  key: string,
  value: unknown,
): Promise<void> {
  const store = new KeyValues(trial);
  await repeatUntil(
    trial,
    `GET /${key}?consistency=eventual at ${node} returns ${JSON.stringify(value)}`,
    () => store.get(node, key, { level: 'eventual' }),
    ({ status, body }) => status === 200 && body?.value === value,
    { withinMs: 5_000, damage: `${key} = ${JSON.stringify(value)} never shows up at ${node}` },
  );
}
