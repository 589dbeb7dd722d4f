import type { Trial } from '../../src/verify/authoring.ts';

const WITHIN_MS = 2_000;

/** Expects a node to exit by itself soon after a SIGTERM, with code 0. Returns how long that took, ms. */
export async function expectPoliteEnd(trial: Trial, node: string): Promise<number> {
  const { exitCode, ms } = await trial.terminate(node);
  const withoutCode =
    ms < WITHIN_MS
      ? "the signal ended it on the spot, as it does if there's no handler"
      : `it was still running ${Math.round(ms / 1000)} s later, so dsc killed it`;
  trial.expect(exitCode === 0, {
    expected: `after a SIGTERM, ${node} exits by itself with code 0`,
    seen: exitCode === null ? withoutCode : `exit code ${exitCode}`,
    about: { nodes: [node] },
    ...(exitCode === null &&
      ms < WITHIN_MS && {
        hints: [
          'By default, SIGTERM ends a process at once. Where does your program catch that signal?',
          'The provided main installs a handler for SIGTERM. Does your code remove it, or send the signal again?',
        ],
      }),
  });
  trial.expect(ms <= WITHIN_MS + trial.slackMs, {
    expected: `after a SIGTERM, ${node} exits within ${WITHIN_MS / 1000} s`,
    seen: `it took ${Math.round(ms)} ms`,
    about: { nodes: [node] },
  });
  return Math.round(ms);
}
