import { stripVTControlCharacters } from 'node:util';
import { shortened } from '../../machine/shortened.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { frameLines } from './code-frame.ts';
import { refusedByMachine } from './refused-by-machine.ts';
import { describeCodeError, foldFailures, type StartFailure } from './start-failure.ts';

/** How many lines of a compiler's output are shown. Its first errors matter most. */
const COMPILER_LINES = 60;

/** What Go, npm, pip, uv, apt, Cargo, and Maven print if they can't reach their packages. */
const NO_NETWORK =
  /Could not transfer artifact|failed to download|spurious network error|: (dial|proxyconnect) tcp\b|getaddrinfo E[A-Z_]+|failure in name resolution|Temporary failure resolving|Failed to fetch|Could not resolve host|x509: certificate/;

/** Nodes couldn't be built, exited after they started, or never responded correctly to /health. The cause is in their code. */
export class NodeDidNotStart extends UserError {
  /** At least one, in node order. */
  readonly failures: readonly StartFailure[];
  /** The name of the first node that failed. */
  readonly node: string;

  constructor(whole: readonly StartFailure[]) {
    const failures = shortened(whole);
    const first = failures[0]!;
    const { node, what, error, fix = error?.fix } = first;
    const why = whyOf(first);
    super(`${node} ${what}.`, {
      code: 'node-did-not-start',
      ...(why && { why }),
      ...(fix && { fix }),
      exitCode: ExitCode.checksFailed,
    });
    this.name = 'NodeDidNotStart';
    this.failures = failures;
    this.node = node;
  }

  /** The evidence, as lines: the source with carets below the error, or what the nodes printed. */
  get evidence(): string[] {
    return foldFailures(this.failures).flatMap(({ failure: { error, printed = [] } }) =>
      error?.place ? frameLines(error.place) : printed,
    );
  }

  /** Whether a node was just too slow. */
  get isLate(): boolean {
    return this.failures.some(({ late }) => late);
  }
}

function whyOf({ error, healthCheck, isBuild, printed = [] }: StartFailure): string | undefined {
  if (error) return describeCodeError(error);
  if (healthCheck) return `${healthCheck.request}: ${healthCheck.reason}`;
  return isBuild ? printed.join('\n') : printed.at(-1);
}

/** The error for a build step that failed: the learner's, with the output as it is, unless it points to the machine. */
export function didNotBuild(command: string, output: string): UserError {
  const lines = stripVTControlCharacters(output).trimEnd().split(/\r?\n/);
  const printed = lines.slice(0, COMPILER_LINES);
  if (lines.length > printed.length) printed.push(`(and ${lines.length - printed.length} more lines)`);
  const offline = lines.find((line) => NO_NETWORK.test(line));
  if (offline) {
    return new UserError(`The build couldn't download what it needs (${command}).`, {
      code: 'build-offline',
      why: offline.trim(),
      fix: 'Check your network and your proxy settings, and then run the command again.',
    });
  }
  const failure = {
    node: 'Your program',
    what: `doesn't build (${command})`,
    printed,
    isBuild: true,
  } as const;
  return refusedByMachine('The build', lines) ?? new NodeDidNotStart([failure]);
}
