import { mixedCluster, walkthrough } from '../../support/walkthrough.ts';

walkthrough(2, 'ts', 'docker');
mixedCluster(1, 'ts,ts,py', 'docker');
mixedCluster(2, 'py,ts', 'docker');
