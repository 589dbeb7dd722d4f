import { learnerStory, mixedCluster } from '../support/walkthrough.ts';

learnerStory(2, 'ts', 'docker');
mixedCluster(1, 'ts,ts,py', 'docker');
mixedCluster(2, 'py,ts', 'docker');
