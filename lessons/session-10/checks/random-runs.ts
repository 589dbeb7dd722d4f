import { randomRunsStage } from '../../random-runs/stage.ts';

export const check = randomRunsStage('raft', 'reads', { typescript: 500, python: 250 });
