import { mixedCluster, SESSIONS } from '../../suites/walkthrough.ts';

for (const session of SESSIONS) {
  mixedCluster(session, 'ts,py', 'process');
  mixedCluster(session, 'py,ts', 'process');
}
mixedCluster(1, 'ts,ts,py', 'process');
mixedCluster(1, 'py,py,ts', 'process');
