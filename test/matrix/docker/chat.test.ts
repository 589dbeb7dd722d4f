import { mixedCluster, walkthrough } from '../../support/walkthrough.ts';

walkthrough(6, 'ts', 'docker');
mixedCluster(7, 'ts,py', 'docker');
