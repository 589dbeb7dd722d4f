/** Objects of the code that all systems share, for the test cases of functions. */
import { type Answer, create, dummy, fake, overlay } from './functions.ts';

/** The settings of node1, which has two peers. */
export const config = create('shared/config#readConfig', {
  NODE_ID: 'node1',
  HOST: 'node1',
  PORT: '8080',
  DATA_DIR: '/data/node1',
  PEERS: 'node2=http://node2:8080,node3=http://node3:8080',
});

/** A log file on a fake disk. @param syncs how its writes end */
export const storage = (...syncs: Answer<'sync'>[]) =>
  overlay(create('shared/storage#Storage', dummy('the file of Storage')), {
    append: fake('append'),
    sync: fake('sync', ...syncs),
  });

/** A trace that prints nothing. */
export const trace = overlay(create('shared/trace#Trace', config), { say: fake('trace') });
