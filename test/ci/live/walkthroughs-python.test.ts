import { walkthrough } from '../../suites/walkthrough.ts';

// Session 3 is in test/quick, and the sessions in between are in TypeScript.
for (const session of [2, 5, 7, 9] as const) walkthrough(session, 'py', 'process');
