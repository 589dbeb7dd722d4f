import { learnerStory, mixedCluster } from '../support/walkthrough.ts';

learnerStory(6, 'py', 'process');
mixedCluster(6, 'py', 'process');
learnerStory(7, 'ts', 'process');
mixedCluster(7, 'ts,py', 'process');
mixedCluster(7, 'py,ts', 'process');
