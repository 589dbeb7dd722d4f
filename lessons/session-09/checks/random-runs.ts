import { randomRunsStage } from '../../random-runs/stage.ts';

export const check = randomRunsStage('raft', 'log', { typescript: 500, python: 280 });
