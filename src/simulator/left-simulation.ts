import type { Unsimulated } from './world/world.ts';

/** A program did something that isn't simulated, so it can only be judged on live nodes. */
export class LeftSimulation extends Error {
  readonly by: Unsimulated;

  constructor(by: Unsimulated) {
    super(`${by.node} uses ${by.what}`);
    this.by = by;
  }
}
