/** Takes the lines of a scenario in a figure's run. `verify/scenario/play.ts` does that for a check. */
import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { isBroken } from '../../observe/model/node-sign.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import {
  LOOK_EVERY_MS,
  parseScenario,
  type ScenarioTarget,
  SETTLE_MS,
  WAIT_WITHIN_MS,
  withNames,
} from '../../scenario/scenario.ts';
import { badStep, CLIENT, parseStep, type Step, type Wait } from '../../scenario/step.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import { latestLeader } from '../../systems/probe.ts';
import { parseAction } from './action-words.ts';

/** @throws UserError if a line makes no sense, or can't be done. In the second case, those before it have been taken. */
export async function takeSteps(target: ScenarioTarget, source: string, run: ClusterRun): Promise<void> {
  for (const line of parseScenario(source, target, 'Your steps')) {
    const { step, at, isInBackground } = line;
    if (at !== undefined) await run.goTo(Math.max(run.now, run.earliest + at));
    if (step.kind === 'wait') {
      await wait(step, run);
      continue;
    }
    const text = withNames(line, (role) => nodeWith(role, run.model));
    await run.act(parseAction(text));
    for (const node of nodesStartedBy(parseStep(text, target), target))
      await runUntil(() => run.responds(node), run);
    const sentAt = EPOCH + run.now;
    const hasEnded = () =>
      run.model.messages.some((it) => it.from === CLIENT && it.sentAt >= sentAt && it.outcome !== 'waiting');
    if (step.kind === 'call' && !isInBackground) await runUntil(hasEnded, run);
    if (at === undefined) await run.goTo(run.now + SETTLE_MS);
  }
}

function nodesStartedBy(step: Step, { nodes }: ScenarioTarget): readonly string[] {
  if (step.kind === 'restart') return nodes.filter((node) => step.names.includes(node));
  return step.kind === 'power-cut' ? nodes : [];
}

function nodeWith(role: string, { nodes }: ClusterModel): string {
  const running = nodes.filter(({ status }) => status === 'running');
  const node = role === 'leader' ? latestLeader(nodes) : running.find((each) => each.role === role);
  if (!node) throw badStep(`No node is a ${role} right now. Try "wait for leader" first.`);
  return node.name;
}

async function wait(step: Wait, run: ClusterRun): Promise<void> {
  if (step.until === 'time') return run.goTo(run.now + step.ms);
  // The step before it might have caused the message already.
  const since = EPOCH + (run.actions.findLast(({ at }) => at <= run.now)?.at ?? 0);
  const hasCome = () =>
    step.until === 'leader'
      ? hasSettledLeader(run.model)
      : run.model.messages
          .filter(
            ({ from, to, deliveredAt }) => from === step.from && to === step.to && deliveredAt! >= since,
          )
          .some(({ path, body }) => `${path} ${body}`.includes(step.text));
  await runUntil(hasCome, run);
  if (!hasCome()) throw badStep(`No ${step.until} came within ${WAIT_WITHIN_MS / 1_000} s.`);
}

function hasSettledLeader({ nodes, faults }: ClusterModel): boolean {
  const leader = nodes.find((node) => node === latestLeader(nodes));
  if (!leader) return false;
  const reached = nodes.filter(
    (node) => node === leader || (node.status === 'running' && !isBroken(leader, node, faults)),
  );
  return reached.length > nodes.length / 2 && reached.every(({ term }) => term === leader.term);
}

async function runUntil(isDone: () => boolean | Promise<boolean>, run: ClusterRun): Promise<void> {
  const deadline = run.now + WAIT_WITHIN_MS;
  while (!(await isDone()) && run.now < deadline) await run.goTo(run.now + LOOK_EVERY_MS);
}
