import { randomRunsStage } from '../../random-runs/stage.ts';

export const check = randomRunsStage('store', 'log', { typescript: 200, python: 100 });
