import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

const CASES: [method: string, query: string, token: string | undefined][] = [
  ['GET', '?consistency=strongest', undefined],
  ['GET', '?consistency=', undefined],
  ['GET', '?consistency=session', 'yesterday'],
  ['GET', '?consistency=session', '-1'],
  ['PUT', '?ack=two', undefined],
  ['PUT', '?ack=', undefined],
];

export const check: Check = {
  id: 'bad-levels',
  property: 'A consistency level, ack, or token that makes no sense gets a 400',
  hints: [
    'A client asks for "strongest". Can the store give it less without saying so?',
    'We provide levels.ts: it reads the level, the ack, and the token, and throws an HttpError with status 400.',
    'The plumbing checks the level, the ack, and the token in levels.{ts|py}, before it calls your code.',
  ],
  chapter: 'promises/store.md#levels',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    await new StoreCluster(context).leader();
    for (const node of NODES) {
      for (const [method, query, token] of CASES) {
        const headers: Record<string, string> = token === undefined ? {} : { 'x-session-token': token };
        const body = method === 'PUT' ? { value: 1 } : undefined;
        const response = await context.node(node).call(method, `/bad${query}`, body, { headers });
        const what = `${method} /bad${query} ${token === undefined ? '' : `with the token "${token}" `}at ${node}`;
        context.expectStatus(response, 400, what);
        context.expectEqual(response.body?.error, 'bad_request', `the error of ${what}`);
      }
    }
    context.fact(`${CASES.length * NODES.length} requests with values that don't exist`);
  },
};
