import { dirname } from 'node:path';
import { isEmptyProgram } from '../../course/workspace/empty-programs.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { requireWorkspace, stateFolder } from '../../course/workspace/workspace.ts';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { readJson } from '../../machine/files/files.ts';
import { withLock } from '../../machine/files/lock.ts';
import { sleep } from '../../machine/wait.ts';
import { codeVersion } from '../../stack/code-version.ts';
import { unlessDockerFails } from '../../stack/docker/errors.ts';
import type { Stack } from '../../stack/stack.ts';
import { LOCAL } from '../../verify/local/platform.ts';
import type { Workers } from '../../verify/pool/workers.ts';
import type { VerifyResult } from '../../verify/verdict.ts';
import { Reference } from '../../verify/virtual/reference.ts';
import type { Context } from '../context.ts';
import type { OptionsOf } from '../program/program.ts';
import { openStack, type SessionTarget } from '../session/session-target.ts';
import type { CheckedNodes } from '../verify/checked-nodes.ts';
import { type Display, type Plan, planVerify } from '../verify/plan.ts';
import { verifyOnce } from '../verify/two-acts.ts';
import { Edits } from './edits.ts';

/** How long to wait for another command, ms. The first files that `dsc next` writes already start a run. */
const WAIT_FOR_OTHERS_MS = 120_000;

/** A learner who hasn't saved anything for this long is looking at the result, ms. */
const TYPING_STOPS_AFTER_MS = 2_000;

/** Why there's a run: the learner has come to this session, saved a file, or asked for it. */
export type Occasion = 'arrived' | 'saved' | 'asked';

/** Verifies again and again. Between runs, the nodes are back to normal, and other commands can use the folder. */
export class Judge {
  readonly #options: OptionsOf<'verify'>;
  readonly #workers: Workers | undefined;
  readonly #edits = new Edits();
  #reference = new Reference(LOCAL);
  /** Nodes that a run started. They're kept for the next one, because starting them takes time. */
  #own: Stack | undefined;
  /** A failure's seed is used until the code passes, or else a rare bug would come and go. */
  #seed: number | undefined;
  #firstSession: number | undefined;
  /** The stage that failed last, if that was on live nodes, where the stages before it take a while. */
  #stuckAt: string | undefined;

  /** @param workers undefined to use only live nodes */
  constructor(options: OptionsOf<'verify'>, workers: Workers | undefined) {
    this.#options = options;
    this.#workers = workers;
  }

  /** What the next run would be about. Once another session is started, the session and checks that were named don't count. */
  async plan(cwd: string): Promise<Plan> {
    const { session } = await readProgress(await requireWorkspace(cwd));
    this.#firstSession ??= session;
    const named = session === this.#firstSession ? {} : { session: undefined, check: [], only: [] };
    return planVerify({ ...this.#options, ...named, seed: this.#options.seed ?? this.#seed }, cwd);
  }

  /**
   * Judges the current session, beginning with the function that was just edited.
   * @param displayFor called before the run begins
   * @throws the reason of the context's signal if it aborts
   */
  async run(occasion: Occasion, context: Context, displayFor: (plan: Plan) => Display): Promise<void> {
    const { signal } = context;
    const plan = await this.plan(context.cwd);
    const { target } = plan;
    const isReset = this.#stuckAt && isEmptyProgram(target.workspace, target.lesson.system);
    if (occasion === 'arrived' || isReset) this.#stuckAt = undefined;
    plan.functions = this.#edits.latestFirst(plan.functions, target);
    plan.display = displayFor(plan);
    const file = stateFolder(target.workspace, 'last-pass.json');
    // A save doesn't wait for the version.
    const version = versionOf(target).catch(() => undefined);
    const { seed, seeds, live, simulated, runtime } = this.#options;
    const isUsual = plan.whole && [seed, seeds, live, simulated, runtime].every((flag) => flag === undefined);
    if (occasion === 'arrived' && isUsual) {
      const last = await readJson<{ version: string; result: VerifyResult }>(file, (it) => it.result.passed);
      if (last && last.version === (await version))
        return plan.display.verdict({ result: last.result, run: undefined, healed: [] });
    }
    const beforeLive = async () => {
      if (occasion === 'saved') await sleep(TYPING_STOPS_AFTER_MS, signal);
      signal.throwIfAborted();
      return true;
    };
    const onNodes = (nodes: CheckedNodes) => {
      if (nodes.afterward !== 'remove' || nodes.aside) return;
      this.#own = nodes.stack;
      nodes.afterward = 'restart';
    };
    const threads = this.#workers && { workers: this.#workers, reference: this.#reference };
    const verify = async () => {
      const once = (plan: Plan) => verifyOnce(plan, context, { threads, beforeLive, onNodes });
      const rest = occasion === 'saved' ? resumed(plan, this.#stuckAt, displayFor) : undefined;
      const early = rest && (await once(rest));
      return early && firstFailure(early) ? early : once(plan);
    };
    try {
      const result = await withLock(target.workspace, 'verify', verify, {
        waitMs: WAIT_FOR_OTHERS_MS,
        signal,
      });
      this.#seed = result.verdict === 'fail' ? result.seed : undefined;
      const failed = firstFailure(result);
      const isSlow = target.fromScratch && result.runtime !== 'simulated';
      // A compiler's error says nothing about how far the program has come.
      if (!failed?.failure?.notStarted) this.#stuckAt = isSlow ? failed?.id : undefined;
      await atomicWrite(file, JSON.stringify({ version: await version, result })).catch(() => {});
    } catch (error) {
      // It might still be looking into a failure of this run.
      await this.#reference.close();
      this.#reference = new Reference(LOCAL);
      throw error;
    }
  }

  /** Removes the nodes that a run started, unless another command has replaced them with its own. */
  async close({ home }: SessionTarget): Promise<void> {
    await this.#reference.close();
    const present = this.#own && (await unlessDockerFails(openStack(home)));
    if (present?.placement.control?.token === this.#own?.placement.control?.token) await present?.remove();
  }
}

/**
 * The plan from this stage on. Only a failure is shown, because a pass takes all stages.
 * @returns undefined if that saves nothing
 */
function resumed(
  plan: Plan,
  stage: string | undefined,
  displayFor: (plan: Plan) => Display,
): Plan | undefined {
  const from = plan.checks.findIndex(({ id }) => id === stage);
  if (from <= 0 || !plan.whole) return undefined;
  const rest: Plan = { ...plan, checks: plan.checks.slice(from), whole: false, isResumed: true };
  const { show, verdict } = displayFor(rest);
  rest.display = {
    show: (event) => event.type !== 'finished' && show(event),
    verdict: (verified) => firstFailure(verified.result) && verdict(verified),
  };
  return rest;
}

const firstFailure = ({ results }: VerifyResult) => results.find(({ verdict }) => verdict === 'fail');

/** Changes with the code, the Compose file, the session, and dsc itself. */
async function versionOf({
  workspace,
  lesson,
  languages,
  code,
  composeFile,
}: SessionTarget): Promise<string> {
  const { dsc, sessions } = await readProgress(workspace);
  const folders = [...languages.map((language) => code[language]), dirname(composeFile)];
  const versions = await Promise.all(folders.map(codeVersion));
  return JSON.stringify([dsc, lesson.number, sessions[lesson.number]?.startedAt, versions]);
}
