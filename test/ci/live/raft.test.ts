import { walkthrough } from '../../support/walkthrough.ts';

walkthrough(10, 'ts', 'process');
walkthrough(10, 'py', 'process');
