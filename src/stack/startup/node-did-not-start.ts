import { ExitCode, UserError } from '../../machine/user-error.ts';
import { frameLines } from './code-frame.ts';
import { describeCodeError, foldFailures, type StartFailure } from './start-failure.ts';

/** Nodes exited after they started, or never responded correctly to /health. The cause is in their code. */
export class NodeDidNotStart extends UserError {
  /** At least one, in node order. */
  readonly failures: readonly StartFailure[];

  constructor(failures: readonly StartFailure[]) {
    const { node, what, error, healthCheck, printed = [], fix = error?.fix } = failures[0]!;
    const why = error
      ? describeCodeError(error)
      : healthCheck
        ? `${healthCheck.request}: ${healthCheck.came}`
        : printed.at(-1);
    super(`${node} ${what}.`, {
      code: 'node-did-not-start',
      ...(why && { why }),
      ...(fix && { fix }),
      exitCode: ExitCode.checksFailed,
    });
    this.name = 'NodeDidNotStart';
    this.failures = failures;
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
