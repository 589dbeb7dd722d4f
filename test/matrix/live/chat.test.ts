import { mixedCluster, walkthrough } from '../../support/walkthrough.ts';

walkthrough(6, 'py', 'process');
mixedCluster(6, 'py', 'process');
mixedCluster(7, 'ts,py', 'process');
mixedCluster(7, 'py,ts', 'process');
