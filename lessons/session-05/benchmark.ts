export { benchmark } from '../session-04/benchmark.ts';
