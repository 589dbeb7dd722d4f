import { walkthrough } from '../../suites/walkthrough.ts';

walkthrough(3, 'ts', 'process');
