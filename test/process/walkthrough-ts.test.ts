import { walkthrough } from '../support/walkthrough.ts';

// The other sessions, languages, runtimes, and mixes are in test/e2e.
walkthrough(1, 'ts', 'process');
