import { mixedCluster, walkthrough } from '../../suites/walkthrough.ts';

walkthrough(3, 'py', 'docker');
mixedCluster(2, 'py,ts', 'docker');
