import { expect, test } from 'vitest';
import { listedPeers } from '../../../../src/session/deployment.ts';

test('a peer counts as listed with spaces wherever the nodes allow them', () => {
  expect(listedPeers('chat2=http://chat2:8080 , chat3 = http://chat3:8080')).toEqual([
    'chat2=http://chat2:8080',
    'chat3=http://chat3:8080',
  ]);
});
