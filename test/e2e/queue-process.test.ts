import { learnerStory, mixedCluster } from '../support/walkthrough.ts';

learnerStory(1, 'py', 'process');
mixedCluster(1, 'ts,ts,py', 'process');
mixedCluster(1, 'py,py,ts', 'process');
learnerStory(2, 'ts', 'process');
learnerStory(2, 'py', 'process');
mixedCluster(2, 'ts,py', 'process');
mixedCluster(2, 'py,ts', 'process');
