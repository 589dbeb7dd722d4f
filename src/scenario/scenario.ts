/** A scenario is a text with a step in each line. */
import { ExitCode, UserError } from '../machine/user-error.ts';
import { definitionOf, FAULTS, isFaultKind } from '../stack/faults/fault.ts';
import { type Participants, parseStep, STEP_ARGUMENTS, type Step, splitMoment } from './step.ts';

/** These stand for a node that has this role when their step begins. */
export const ROLES = ['leader', 'follower'] as const;

/** Every save runs a scenario several times, so it has to be short. */
const MAX_STEPS = 50;
export const MAX_WAIT_MS = 45_000;

/** The pause after each step, in ms. It's enough for messages to arrive, and too short for the usual timeouts. */
export const SETTLE_MS = 120;

/** How long to wait for an event, and how often to look for it, ms. */
export const WAIT_WITHIN_MS = 10_000;
export const LOOK_EVERY_MS = 50;

/** What can happen to a person's computer. */
const FAULTS_OF_PEOPLE = ['kill', 'pause', 'isolate', 'cut'];

export interface Line {
  /** From 1. */
  number: number;
  /** Only the step. */
  text: string;
  step: Step;
  /** When it begins, in ms from the beginning. By default, that's when the step before it has ended. */
  at: number | undefined;
  /** Whether the next step begins without waiting for this call's response. */
  isInBackground: boolean;
}

/** Where a scenario runs. */
export interface ScenarioTarget extends Participants {
  hasElections: boolean;
  isLive: boolean;
}

/**
 * @param file its name, for errors
 * @throws UserError `bad-scenario`, which names the line
 */
export function parseScenario(source: string, scenarioTarget: ScenarioTarget, file = 'The scenario'): Line[] {
  const lines: Line[] = [];
  const nodes = scenarioTarget.hasElections ? [...scenarioTarget.nodes, ...ROLES] : scenarioTarget.nodes;
  for (const [index, written] of source.split(/\r?\n/).entries()) {
    const { at, text: typed } = splitMoment(withoutComment(written).trim());
    // A line can be pasted from a terminal.
    const text = typed
      .replace(/^(\$ )?(npx )?(dsc )?(chaos )?|\s*&$/g, '')
      .replace(/^kill-leader$/, 'kill leader');
    if (text === '') continue;
    try {
      const step = parseStep(text, { ...scenarioTarget, nodes });
      lines.push({
        number: index + 1,
        text,
        step,
        at,
        isInBackground: at !== undefined || typed.endsWith('&'),
      });
      requirePossible(step, scenarioTarget);
      requireShort(lines);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      throw new UserError(`${file}, line ${index + 1}: ${error.message}`, {
        code: 'bad-scenario',
        ...(error.why && { why: error.why }),
        fix: adviceFor(text, error),
        exitCode: ExitCode.usage,
      });
    }
  }
  return lines;
}

/** A `#` in quotes, or at the beginning of a word such as `#7`, is ordinary text. */
function withoutComment(line: string): string {
  return line.replace(/("[^"]*")|^\s*#.*|\s#(?:\s.*)?$/g, '$1');
}

function requirePossible(step: Step, { hasElections, isLive, people }: ScenarioTarget): void {
  const isAboutElections = step.kind === 'timeout' || (step.kind === 'wait' && step.until === 'leader');
  if (isAboutElections && !hasElections)
    throw impossible("These nodes don't elect a leader.", 'Let some time pass instead: wait 2s');
  if (isLive && (step.kind === 'timeout' || step.kind === 'power-cut')) {
    throw impossible(`Only virtual time has "${step.kind}".`, 'Leave out either this step or --live.');
  }
  if (step.kind !== 'fault' || FAULTS_OF_PEOPLE.includes(step.fault.kind)) return;
  if (
    definitionOf(step.fault)
      .nodes(step.fault)
      .some((name) => people.includes(name))
  ) {
    throw impossible(
      `"${step.fault.kind}" is only for nodes.`,
      `For a person, use one of these: ${FAULTS_OF_PEOPLE.join(', ')}`,
    );
  }
}

function requireShort(lines: readonly Line[]): void {
  let ms = 0;
  for (const { step, at = 0 } of lines) ms = Math.max(ms, at) + ('ms' in step ? step.ms : 0);
  if (lines.length <= MAX_STEPS && ms <= MAX_WAIT_MS) return;
  throw impossible(
    'The scenario is too long.',
    `Use at most ${MAX_STEPS} steps, and wait for at most ${MAX_WAIT_MS / 1000} s in all.`,
  );
}

function impossible(message: string, fix: string): UserError {
  return new UserError(message, { code: 'impossible-step', fix });
}

function adviceFor(text: string, { code, fix }: UserError): string {
  if (fix && ['impossible-step', 'bad-duration', 'bad-share'].includes(code)) return fix;
  if (text.startsWith('//')) return 'A comment begins with #.';
  if (text.includes('--for')) return 'Instead of --for, add two steps: wait, and then heal.';
  const [verb = ''] = text.split(' ');
  const args = isFaultKind(verb) ? FAULTS[verb].args : new Map(Object.entries(STEP_ARGUMENTS)).get(verb);
  return args === undefined ? 'dsc scenario --help lists the steps.' : `${verb} ${args}`;
}

/** Puts nodes' names in place of roles. Keys, values, and chat messages stay as they are. */
export function withNames({ text, step }: Line, nameOf: (role: string) => string): string {
  if (step.kind === 'say' || (step.kind === 'wait' && step.until !== 'message')) return text;
  const roles = step.kind === 'call' ? /(?<=^call\s+)(leader|follower)\b/ : /\b(leader|follower)\b/g;
  return text.replace(roles, nameOf);
}
