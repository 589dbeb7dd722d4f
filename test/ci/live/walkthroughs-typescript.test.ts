import { walkthrough } from '../../suites/walkthrough.ts';

// Session 3 is in test/quick, and the sessions in between are in Python.
for (const session of [1, 4, 6, 8, 10] as const) walkthrough(session, 'ts', 'process');
