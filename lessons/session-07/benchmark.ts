import { chatBenchmark } from '../chat/benchmark.ts';

export const benchmark = chatBenchmark(['chat1', 'chat2']);
