import { randomRunsStage } from '../../random-runs/stage.ts';

export const check = randomRunsStage('raft', 'elections', { typescript: 600, python: 400 });
