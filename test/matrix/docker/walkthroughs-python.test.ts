import { SESSIONS, walkthrough } from '../../suites/walkthrough.ts';

for (const session of SESSIONS) walkthrough(session, 'py', 'docker');
