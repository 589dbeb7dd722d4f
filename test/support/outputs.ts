/** What commands print with `--json`, as far as tests read it. */
import type { Finding } from '../../src/cli/output/finding.ts';
import type { CourseReport } from '../../src/cli/session/course-report.ts';
import type { ListedCheck } from '../../src/cli/session/session-details.ts';
import type { Progress } from '../../src/course/workspace/progress.ts';
import type { withTotals } from '../../src/grade/reports.ts';
import type { UncheckedJson } from '../../src/machine/json.ts';
import type { RunningCode } from '../../src/observe/model/events.ts';
import type { listRuns } from '../../src/observe/recording/runs.ts';
import type { Election } from '../../src/session/faults/election.ts';
import type { NodeStatus } from '../../src/stack/bare-stack.ts';
import type { FaultInForce } from '../../src/stack/faults/in-force.ts';
import type { Violation } from '../../src/systems/display.ts';
import type { Outcome } from '../../src/verify/outcome.ts';
import type { toJson } from '../../src/verify/report/reporters.ts';
import type { CheckResult } from '../../src/verify/result.ts';
import type { PlayedStep } from '../../src/verify/scenario/scenario-plan.ts';

export interface StartOutput {
  session: number;
  projectFiles: string[];
  languages: string[];
  runtime: string | null;
  project: string;
  /** Their addresses, by name. */
  nodes: Record<string, string>;
  warnings: string[];
  book?: string;
}

export interface StatusOutput {
  project: string;
  proxied: boolean;
  nodes: NodeStatus[];
  faults: FaultInForce[];
  violations: Violation[];
  settings: Record<string, Record<string, string>>;
  code: RunningCode['kind'];
  oldCode: string[];
}

/** `dsc oncall` prints this, too. */
export type VerifyOutput = ReturnType<typeof toJson>;

/** `impact` is null if no run shows the bug, and then `why` is set. */
export type SimulateOutput = VerifyOutput & { impact?: string | null; why?: string };

export type ListOutput = Pick<CourseReport, 'sessions' | 'projects'> & Pick<Progress, 'quizzes'>;

/** `dsc list` with a session. */
export interface SessionOutput {
  checks: ListedCheck[];
}

export interface CallOutput {
  status: number;
  body: UncheckedJson;
}

export interface ChaosOutput {
  did: string;
  election?: Election;
}

/** `dsc chaos --predict` */
export interface PredictOutput extends ChaosOutput {
  notes: string[];
  questions: { ask: string; right: string; measured: string; why: string }[];
}

export interface ScenarioOutput {
  steps: PlayedStep[];
  outcome: Outcome;
}

export interface ReplayOutput {
  run: string;
  check: CheckResult;
}

/** `dsc replay --list` */
export interface RunsOutput {
  runs: Awaited<ReturnType<typeof listRuns>>;
}

export type GradeOutput = ReturnType<typeof withTotals> & { copies: string[] };

export interface DoctorOutput {
  findings: Finding[];
}

export interface QuizOutput {
  chapter: string;
  questions: object[];
}
