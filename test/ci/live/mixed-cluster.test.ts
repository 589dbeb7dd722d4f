import { FIVE_NODES, mixedCluster } from '../../suites/walkthrough.ts';

mixedCluster(10, 'py,ts,py,ts,ts', 'process', FIVE_NODES);
