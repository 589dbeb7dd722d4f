import { mixedCluster, walkthrough } from '../../support/walkthrough.ts';

walkthrough(8, 'py', 'docker');
mixedCluster(8, 'ts,py', 'docker');
walkthrough(9, 'ts', 'docker');
mixedCluster(9, 'py,ts', 'docker');
walkthrough(10, 'py', 'docker');
mixedCluster(10, 'ts,py', 'docker');
