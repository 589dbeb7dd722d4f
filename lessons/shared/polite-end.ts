import type { CheckContext } from '../../src/verify/authoring.ts';

const WITHIN_MS = 2_000;

/** 143 is what a JVM or uvicorn exits with after a graceful shutdown. */
const EXIT_CODES = [0, 143];

/**
 * Expects a node to exit by itself soon after a SIGTERM. Returns how long that took, ms.
 * @param hasResponded whether the requests that it was working on got their responses
 */
export async function expectPoliteEnd(
  context: CheckContext,
  node: string,
  hasResponded = async () => true,
): Promise<number> {
  const { exitCode, ms, isBySignal } = await context.terminate(node);
  const withoutCode =
    ms < WITHIN_MS
      ? 'another signal ended it'
      : `it was still running ${Math.round(ms / 1000)} s later, so dsc killed it`;
  context.expect(exitCode !== null && EXIT_CODES.includes(exitCode), {
    expected: `after a SIGTERM, ${node} exits by itself with code 0 or 143`,
    seen: exitCode === null ? withoutCode : `exit code ${exitCode}`,
    about: { nodes: [node] },
  });
  // uvicorn sends itself the signal again when it's done, which looks just like having no handler.
  context.expect(!isBySignal || (await hasResponded()), {
    expected: `${node} responds to the requests that it's working on before it exits`,
    seen: 'the SIGTERM ended it while they were still waiting',
    about: { nodes: [node] },
  });
  context.expect(ms <= WITHIN_MS + context.slackMs, {
    expected: `after a SIGTERM, ${node} exits within ${WITHIN_MS / 1000} s`,
    seen: `it took ${Math.round(ms)} ms`,
    about: { nodes: [node] },
  });
  return Math.round(ms);
}
