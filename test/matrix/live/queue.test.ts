import { mixedCluster } from '../../support/walkthrough.ts';

mixedCluster(1, 'ts,ts,py', 'process');
mixedCluster(1, 'py,py,ts', 'process');
mixedCluster(2, 'ts,py', 'process');
mixedCluster(2, 'py,ts', 'process');
