import { learnerStory } from '../support/walkthrough.ts';

// The other sessions, languages, and mixes are in test/e2e.
learnerStory(1, 'py', 'docker');
