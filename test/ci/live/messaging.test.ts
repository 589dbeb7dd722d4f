import { walkthrough } from '../../support/walkthrough.ts';

walkthrough(1, 'ts', 'process');
walkthrough(1, 'py', 'process');
