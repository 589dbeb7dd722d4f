import { packagePath } from '../../src/machine/package-root.ts';

/** A whole system that was written from the contract alone. */
export interface Control {
  id: string;
  /** A session whose checks it passes. */
  session: number;
  /** Absolute path of its folder. */
  code: string;
}

/** By folder. */
const SESSIONS = {
  messaging: [1],
  workqueue: [2],
  'partitioned-store': [3],
  'replicated-store': [4, 5],
  chat: [6, 7],
  consensus: [8, 9, 10],
  'elections-in-go': [8],
};

export const CONTROLS: readonly Control[] = Object.entries(SESSIONS).flatMap(([id, sessions]) =>
  sessions.map((session) => ({ id, session, code: packagePath('accuracy', 'controls', id) })),
);
