import { walkthrough } from '../../support/walkthrough.ts';

walkthrough(7, 'ts', 'process');
walkthrough(7, 'py', 'process');
