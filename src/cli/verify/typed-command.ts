import { findIncident } from '../../course/workspace/workspace.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { planVerify, type SessionPlan } from '../../session/plan.ts';
import { findTarget } from '../../session/session-target.ts';
import { canBeLive } from '../../verify/decide.ts';
import { allChecksOf } from '../../verify/suite.ts';
import { commandLine, type OptionsOf } from '../program/program.ts';
import type { SummaryOptions } from './verdict-text.ts';

/** What the learner typed, so that a report can suggest commands for the same code and nodes. */
export type TypedCommand = Required<Pick<SummaryOptions, 'command' | 'again' | 'flags'>>;

export function typedCommand(options: OptionsOf<'verify'>, { target, extension }: SessionPlan): TypedCommand {
  const { solution, lang, runtime, live, simulated } = options;
  const typed = { session: extension?.id ?? String(target.lesson.number), solution, lang, runtime };
  return {
    command: commandLine('verify', typed),
    again: commandLine('verify', { ...typed, live, simulated }),
    flags: { lang, runtime },
  };
}

/**
 * Turns the options of `dsc verify` into a plan.
 * @throws UserError like `planVerify`, or if `--live` leaves nothing to judge
 */
export async function planCommand(options: OptionsOf<'verify'>, cwd: string): Promise<SessionPlan> {
  if (await findIncident(cwd)) {
    const { planIncident } = await import('../../on-call/plan-incident.ts');
    return planIncident(await findTarget(cwd));
  }
  const plan = await planVerify(options, cwd);
  if (plan.phases !== 'live' || plan.checks.some(canBeLive)) return plan;
  const { solution, lang, runtime } = options;
  const check = allChecksOf(plan).map(({ id }) => id);
  throw new UserError(`${check[0]} can't be judged on live nodes.`, {
    code: 'needs-virtual-time',
    why: 'It takes many runs with random choices. On live nodes, that would take minutes.',
    fix: commandLine('verify', {
      session: String(plan.target.lesson.number),
      check,
      solution,
      lang,
      runtime,
    }),
    exitCode: ExitCode.usage,
  });
}
