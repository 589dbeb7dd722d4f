/**
 * Judges a scenario inside a page. The stack, the check context, the player, and the seeds are the terminal's own, so
 * each run is the same as there, message for message.
 */
import type { ImpactDetector } from '../../course/incidents/incident.ts';
import type { preparePeople } from '../../scenario/chat-person.ts';
import { type Line, parseScenario, type ScenarioTarget } from '../../scenario/scenario.ts';
import { connectDirectly } from '../../simulator/browser/direct-web-socket.ts';
import { Host } from '../../simulator/browser/host.ts';
import { PageProcess } from '../../simulator/browser/page-process.ts';
import { transportOf } from '../../simulator/node/transport.ts';
import { type MakeNode, SimulatedRuntime, type SimulatedService } from '../../simulator/runtime.ts';
import type { CompiledProgram } from '../../simulator/world/program-process.ts';
import { World } from '../../simulator/world/world.ts';
import { BareStack } from '../../stack/bare-stack.ts';
import type { ComposeModel } from '../../stack/compose/model.ts';
import { useTransport } from '../../stack/http.ts';
import { findLinks } from '../../stack/links.ts';
import { createControl } from '../../stack/proxy/control.ts';
import type { Check } from '../../verify/check.ts';
import { StackContext } from '../../verify/context/context.ts';
import { VIRTUAL_TIMEOUT_SCALE } from '../../verify/context/timeout-scale.ts';
import type { Run } from '../../verify/run.ts';
import { ContextDriver } from '../../verify/scenario/context-driver.ts';
import { Play } from '../../verify/scenario/play.ts';
import {
  ON_CALL_SEED,
  type PlayedStep,
  SCENARIO_SEEDS,
  YOUR_SCENARIO,
} from '../../verify/scenario/scenario-plan.ts';

/** A `Deployment` in a page. */
interface Deployed {
  program: CompiledProgram;
  settings: Record<string, string>;
}

export interface Trial {
  /** All of the Compose file's, including those that don't run. */
  services: SimulatedService[];
  target: ScenarioTarget;
  gather: ReturnType<typeof preparePeople>;
  impact: ImpactDetector;
  broken: Deployed;
  fixed: Deployed;
}

/** Like a `Reproduction`, with the run that shows it. */
export interface Judgment {
  kind: 'reproduced' | 'harmless' | 'unfair';
  impact: string | undefined;
  played: PlayedStep[];
}

/**
 * Wait for each call to end before the next one, because they share one transport.
 * @throws UserError `bad-scenario`, or the signal's reason
 */
export async function judgeScenario(trial: Trial, source: string, signal: AbortSignal): Promise<Judgment> {
  const lines = parseScenario(source, trial.target);
  const findImpact = async (deployed: Deployed) => {
    const first = await play(trial, deployed, lines, ON_CALL_SEED, signal);
    let run = first;
    for (let tried = 1; tried < SCENARIO_SEEDS && !run.impact; tried++)
      run = await play(trial, deployed, lines, ON_CALL_SEED + tried, signal);
    return run.impact ? run : first;
  };
  const run = await findImpact(trial.broken);
  if (!run.impact) return { kind: 'harmless', ...run };
  const control = await findImpact(trial.fixed);
  return control.impact ? { kind: 'unfair', ...control } : { kind: 'reproduced', ...run };
}

/** What `judgeCheck` does with a `scenarioCheck`, without the report. */
async function play(
  { services, target, gather, impact }: Trial,
  { program, settings }: Deployed,
  lines: readonly Line[],
  seed: number,
  signal: AbortSignal,
): Promise<Omit<Judgment, 'kind'>> {
  const world = new World(seed);
  const host = new Host(world);
  const makeNode: MakeNode = (_, { name }, output) =>
    new PageProcess(world, name, program, output, runtime.network!);
  const runtime: SimulatedRuntime = new SimulatedRuntime(world, makeNode, { createControl });
  useTransport(transportOf(world, host));
  return drive(host, signal, async () => {
    const model = { services } as ComposeModel;
    const placement = await runtime.place(model, findLinks(model));
    await runtime.startProxy(model, placement);
    const stack = new BareStack(model, placement, runtime);
    const check: Partial<Check> = { id: YOUR_SCENARIO, services: target.nodes, settings };
    const simulation = { fireElectionTimer: (node: string) => runtime.fireElectionTimer(node) };
    const run = { stack, seed, simulation, timeoutScale: VIRTUAL_TIMEOUT_SCALE, onEvent() {} };
    // A run that's given up just stops, so nothing in it has to be aborted.
    const never = new AbortController().signal;
    const context = new StackContext(check as Check, run as unknown as Run, never);
    await stack.faults.heal();
    await context.begin(true, never);
    const tryConnect = (node: string, path: string) =>
      connectDirectly(world.network, host, stack.url(node) + path);
    const people = gather({ settings, tryConnect });
    const played: PlayedStep[] = [];
    const player = new Play(context, new ContextDriver(context, people), impact, played);
    await player.run(lines, target.hasElections);
    return { impact: player.impact, played };
  });
}

/** Lets virtual time pass until the work is done. @throws whatever the work throws, or the signal's reason */
async function drive<T>(host: Host, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
  let result: Promise<T> | undefined;
  await host.run(() => {
    const working = work();
    void Promise.allSettled([working]).then(() => {
      result = working;
    });
  });
  while (!result && (await host.turn())) signal.throwIfAborted();
  return result ?? Promise.reject(new Error('nothing will ever happen again'));
}
