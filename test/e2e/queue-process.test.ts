import { mixedCluster, walkthrough } from '../support/walkthrough.ts';

walkthrough(1, 'py', 'process');
mixedCluster(1, 'ts,ts,py', 'process');
mixedCluster(1, 'py,py,ts', 'process');
walkthrough(2, 'ts', 'process');
walkthrough(2, 'py', 'process');
mixedCluster(2, 'ts,py', 'process');
mixedCluster(2, 'py,ts', 'process');
