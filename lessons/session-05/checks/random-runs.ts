import { randomRunsStage } from '../../random-runs/stage.ts';

export const check = randomRunsStage('store', 'reads', { typescript: 200, python: 100 });
