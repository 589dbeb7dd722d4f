import { learnerStory, mixedCluster } from '../support/walkthrough.ts';

learnerStory(6, 'ts', 'docker');
mixedCluster(7, 'ts,py', 'docker');
