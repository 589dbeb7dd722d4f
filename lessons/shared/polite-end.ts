import type { Trial } from '../../src/verify/authoring.ts';

const WITHIN_MS = 2_000;

/** 143 is what a JVM or uvicorn exits with after a graceful shutdown. */
const EXIT_CODES = [0, 143];

/** Expects a node to exit by itself soon after a SIGTERM. Returns how long that took, ms. */
export async function expectPoliteEnd(trial: Trial, node: string): Promise<number> {
  const { exitCode, ms } = await trial.terminate(node);
  const withoutCode =
    ms < WITHIN_MS
      ? 'another signal ended it'
      : `it was still running ${Math.round(ms / 1000)} s later, so dsc killed it`;
  trial.expect(exitCode !== null && EXIT_CODES.includes(exitCode), {
    expected: `after a SIGTERM, ${node} exits by itself with code 0 or 143`,
    seen: exitCode === null ? withoutCode : `exit code ${exitCode}`,
    about: { nodes: [node] },
  });
  trial.expect(ms <= WITHIN_MS + trial.slackMs, {
    expected: `after a SIGTERM, ${node} exits within ${WITHIN_MS / 1000} s`,
    seen: `it took ${Math.round(ms)} ms`,
    about: { nodes: [node] },
  });
  return Math.round(ms);
}
