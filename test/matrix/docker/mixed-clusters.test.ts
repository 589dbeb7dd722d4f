import { mixedCluster, SESSIONS } from '../../suites/walkthrough.ts';

for (const session of SESSIONS) mixedCluster(session, session % 2 === 0 ? 'ts,py' : 'py,ts', 'docker');
