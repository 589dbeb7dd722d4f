import { FIVE_NODES, learnerStory, mixedCluster } from '../support/walkthrough.ts';

learnerStory(8, 'ts', 'process');
mixedCluster(8, 'py,ts', 'process');
learnerStory(9, 'py', 'process');
mixedCluster(9, 'ts,py', 'process');
learnerStory(10, 'ts', 'process');
mixedCluster(10, 'py,ts', 'process');
mixedCluster(10, 'py,ts,py,ts,ts', 'process', FIVE_NODES);
