import { learnerStory, mixedCluster } from '../support/walkthrough.ts';

learnerStory(3, 'py', 'docker');
learnerStory(4, 'ts', 'docker');
mixedCluster(4, 'ts,py', 'docker');
learnerStory(5, 'py', 'docker');
mixedCluster(5, 'py,ts', 'docker');
