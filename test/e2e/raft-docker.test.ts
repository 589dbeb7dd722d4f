import { learnerStory, mixedCluster } from '../support/walkthrough.ts';

learnerStory(8, 'py', 'docker');
mixedCluster(8, 'ts,py', 'docker');
learnerStory(9, 'ts', 'docker');
mixedCluster(9, 'py,ts', 'docker');
learnerStory(10, 'py', 'docker');
mixedCluster(10, 'ts,py', 'docker');
