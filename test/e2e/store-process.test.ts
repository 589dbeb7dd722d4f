import { learnerStory, mixedCluster } from '../support/walkthrough.ts';

learnerStory(3, 'ts', 'process');
learnerStory(3, 'py', 'process');
mixedCluster(3, 'ts,py', 'process');
learnerStory(4, 'ts', 'process');
learnerStory(4, 'py', 'process');
mixedCluster(4, 'py,ts', 'process');
learnerStory(5, 'ts', 'process');
learnerStory(5, 'py', 'process');
mixedCluster(5, 'ts,py', 'process');
