import { leaderBenchmark } from '../shared/leader-benchmark.ts';

export const benchmark = leaderBenchmark((value) => ['PUT', '/score', { value }]);
