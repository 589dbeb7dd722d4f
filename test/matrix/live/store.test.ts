import { mixedCluster, walkthrough } from '../../support/walkthrough.ts';

walkthrough(3, 'ts', 'process');
walkthrough(3, 'py', 'process');
mixedCluster(3, 'ts,py', 'process');
walkthrough(4, 'ts', 'process');
walkthrough(4, 'py', 'process');
mixedCluster(4, 'py,ts', 'process');
mixedCluster(5, 'ts,py', 'process');
