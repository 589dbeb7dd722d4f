import { mixedCluster, walkthrough } from '../../support/walkthrough.ts';

walkthrough(3, 'py', 'docker');
walkthrough(4, 'ts', 'docker');
mixedCluster(4, 'ts,py', 'docker');
walkthrough(5, 'py', 'docker');
mixedCluster(5, 'py,ts', 'docker');
