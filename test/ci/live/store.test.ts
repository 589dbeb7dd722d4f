import { walkthrough } from '../../support/walkthrough.ts';

walkthrough(5, 'ts', 'process');
walkthrough(5, 'py', 'process');
