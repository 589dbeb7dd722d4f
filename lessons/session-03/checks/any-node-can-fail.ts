import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { readsAndWrites, withEachNodeDown } from '../../shared/each-node-down.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

export const check: Check = {
  id: 'any-node-can-fail',
  property: 'MODE=cp: whichever node is down, you can read and write at each of the others',
  hints: [
    'One of three owners is dead. How many does a request need?',
    'Look at canServe: two of three owners are a majority. An owner that refuses the connection is left out, like a silent one.',
  ],
  chapter: 'data-store/05-cap-theorem.md#refuse',
  services: NODES,
  settings: refusing,
  run: (context: CheckContext) => withEachNodeDown(context, readsAndWrites(context, new Store(context))),
};
