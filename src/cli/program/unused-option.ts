import { ExitCode, UserError } from '../../machine/user-error.ts';

/**
 * The error for a part of a command line that would have no effect. Conflicts between two options are declared in
 * `program.ts`. Commands use this for the rest, such as an option that doesn't fit an argument.
 * @param typed the option or argument, as the learner would recognize it
 * @param why a sentence
 */
export function unusedOption(typed: string, why: string): UserError {
  return new UserError(`${typed} would have no effect here.`, {
    code: 'usage-unused-option',
    why,
    fix: `Leave out ${typed}.`,
    exitCode: ExitCode.usage,
  });
}
