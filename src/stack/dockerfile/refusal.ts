import { join } from 'node:path';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { Build } from '../compose/model.ts';

/** What's wrong with a Dockerfile. */
export interface RefusalReason {
  /** The end of the error's code, after `dockerfile-`. */
  code: string;
  /** From 1. Missing if no single line is wrong. */
  line?: number;
  what: string;
  why: string;
  fix: string;
}

/** A Dockerfile wouldn't mean the same with and without Docker, so no runtime accepts it. */
export class DockerfileRefused extends UserError {
  constructor({ context, dockerfile }: Build, { code, line, what, why, fix }: RefusalReason) {
    const place = join(context, dockerfile) + (line ? `:${line}` : '');
    super(`${place} ${what}.`, { code: `dockerfile-${code}`, why, fix, exitCode: ExitCode.usage });
  }
}
