import { walkthrough } from '../../support/walkthrough.ts';

walkthrough(2, 'ts', 'process');
walkthrough(2, 'py', 'process');
