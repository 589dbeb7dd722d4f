import { ExitCode, UserError } from '../../machine/user-error.ts';

/** A node's image lacks something that the Compose file needs. That says nothing about the node's code. */
export class ImageProblem extends UserError {
  /** Whether the node's output or its exit shows that it ran into this. */
  readonly isCause: boolean;

  constructor(what: string, { why, fix, isCause }: { why: string; fix: string; isCause: boolean }) {
    super(what, { code: 'image-incomplete', why, fix, exitCode: ExitCode.usage });
    this.isCause = isCause;
  }
}
