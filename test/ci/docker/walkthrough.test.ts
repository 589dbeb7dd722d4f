import { walkthrough } from '../../support/walkthrough.ts';

// The other sessions, languages, and mixes are in test/slow/e2e.
walkthrough(1, 'py', 'docker');
