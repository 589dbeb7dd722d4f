import { liveView, SESSIONS } from '../../suites/live-view.ts';
import { repeats } from '../../support/repeats.ts';

for (const session of repeats(SESSIONS)) liveView(session, 'ts', 'process');
