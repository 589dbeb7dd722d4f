import { liveView, SESSIONS } from '../../suites/live-view.ts';

for (const session of SESSIONS) liveView(session, 'ts', 'process');
