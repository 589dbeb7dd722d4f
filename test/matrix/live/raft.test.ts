import { FIVE_NODES, mixedCluster, walkthrough } from '../../support/walkthrough.ts';

walkthrough(8, 'ts', 'process');
mixedCluster(8, 'py,ts', 'process');
walkthrough(9, 'py', 'process');
mixedCluster(9, 'ts,py', 'process');
mixedCluster(10, 'py,ts', 'process');
mixedCluster(10, 'py,ts,py,ts,ts', 'process', FIVE_NODES);
