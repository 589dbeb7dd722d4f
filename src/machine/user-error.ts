/** The exit codes of all dsc commands, documented in `dsc --help` and on the book's troubleshooting page. */
export const ExitCode = {
  ok: 0,
  checksFailed: 1,
  usage: 2,
  environment: 3,
  internal: 4,
  inconclusive: 5,
  interrupted: 130,
} as const;

export type ExitCode = (typeof ExitCode)[keyof typeof ExitCode];

/** The code of an error that says what this operating system can't do. */
export const NOT_ON_THIS_SYSTEM = 'not-on-this-system';

export interface UserErrorOptions {
  /** Stable kebab-case name for programs that read `--json`. */
  code: string;
  /** Why it happened, in one sentence. */
  why?: string | undefined;
  /** What to do next: a command to copy, or one sentence. */
  fix?: string;
  exitCode?: ExitCode;
  cause?: unknown;
}

/**
 * An error to show to the user: what happened, why, and what to do next. Any code in `src` can throw it. If nothing
 * catches it, the command prints it, and ends with its exit code.
 */
export class UserError extends Error {
  readonly code: string;
  readonly why: string | undefined;
  readonly fix: string | undefined;
  readonly exitCode: ExitCode;

  constructor(what: string, options: UserErrorOptions) {
    super(what, { cause: options.cause });
    this.name = 'UserError';
    this.code = options.code;
    this.why = options.why;
    this.fix = options.fix;
    this.exitCode = options.exitCode ?? ExitCode.environment;
  }
}

/** What happened and what to do next, for a screen that goes on. */
export function inOneLine({ message, fix }: UserError): string {
  return fix ? `${message} ${fix}` : message;
}
