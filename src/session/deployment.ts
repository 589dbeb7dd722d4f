/** The exercise "deploy it": the learner edits the Compose file, and runs `docker compose up`. */

import { dirname } from 'node:path';
import { readProgress, sessionProgress, updateProgress } from '../course/workspace/progress.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import { reopenRuntime } from '../stack/choose-runtime.ts';
import { linesOfVariable, readCompose } from '../stack/compose/read-compose.ts';
import { unlessDockerFails } from '../stack/docker/errors.ts';
import { askHealth } from '../stack/health.ts';
import { isInPlace, type RegisteredStack, registeredStacks, registerStack } from '../stack/registry.ts';
import type { NodeContainer } from '../stack/runtime.ts';
import { readStackRecord } from '../stack/stack-record.ts';
import { findDockerProject, type SessionTarget } from './session-target.ts';

/** How long a node or Compose gets to respond, ms. */
const TIMEOUT_MS = 5_000;

export type Deployment =
  | { state: 'unavailable'; why: string; fix: string }
  /** The nodes of these course folders have the Compose file's ports. The learner's own can be among them. */
  | { state: 'ports-in-use'; folders: string[] }
  | { state: 'not-started' }
  /** `missing` are the exercise's nodes that Compose hasn't started, or that don't respond. */
  | { state: 'incomplete'; missing: string[] }
  /** A node responds under a name that isn't its service's. */
  | { state: 'misnamed'; node: string; id: string }
  | { state: 'peers-missing'; gaps: PeersGap[] }
  /** The nodes know each other, but don't agree on a leader yet. */
  | { state: 'electing' }
  | { state: 'done' };

/** What a running node's `PEERS` lacks. */
interface PeersGap {
  node: string;
  /** `node4=http://node4:8080` */
  lacks: string[];
  /** Where the Compose file sets it. Undefined if dsc can't read that file. */
  line: number | undefined;
}

/** A container that responds, with what its `/health` says. */
type DeployedNode = NodeContainer & { id: unknown; leader: unknown };

/**
 * Looks for the stack that the learner started by hand. Once all its nodes have joined, the exercise stays done.
 * @throws UserError if the progress can't be read or saved
 */
export async function checkDeployment(target: SessionTarget): Promise<Deployment> {
  const { workspace, lesson, home, project } = target;
  const { nodes: names } = lesson.deployIt!;
  const responding = (await unlessDockerFails(respondingByHand(target))) ?? [];
  // With this entry, the next session's start removes them, as it does dsc's own nodes.
  if (responding.length > 0) await registerStack({ project, home, runtime: 'docker' });
  if ((await readProgress(workspace)).sessions[lesson.number]?.deployedAt) return { state: 'done' };

  const nodes = responding.filter(({ name }) => names.includes(name));
  if (nodes.length === names.length) return checkJoined(target, nodes);
  const problem = responding.length === 0 && (await whyUnavailable());
  if (problem) return { state: 'unavailable', ...problem };
  const folders = await foldersWithPorts(target);
  if (folders.length > 0) return { state: 'ports-in-use', folders };
  const missing = names.filter((name) => !nodes.some((node) => node.name === name));
  return responding.length > 0 ? { state: 'incomplete', missing } : { state: 'not-started' };
}

async function checkJoined(target: SessionTarget, nodes: readonly DeployedNode[]): Promise<Deployment> {
  const { workspace, lesson } = target;
  const misnamed = nodes.find(({ name, id }) => id !== name);
  if (misnamed) return { state: 'misnamed', node: misnamed.name, id: String(misnamed.id) };
  const gaps = await findGaps(target, nodes);
  if (gaps.length > 0) return { state: 'peers-missing', gaps };
  const hasLeader = nodes.some(({ name }) => nodes.every(({ leader }) => leader === name));
  if (!lesson.withoutLeader && !hasLeader) return { state: 'electing' };
  await updateProgress(workspace, (progress) => {
    sessionProgress(progress, lesson.number).deployedAt = new Date().toISOString();
  });
  return { state: 'done' };
}

async function findGaps(
  { lesson, composeFile }: SessionTarget,
  nodes: readonly DeployedNode[],
): Promise<PeersGap[]> {
  const { hub } = lesson.deployIt!;
  const toKnow = nodes.filter(({ name }) => hub === undefined || name === hub);
  const lines = await linesOfVariable(composeFile, 'PEERS').catch(rethrowIfBug);
  return nodes.flatMap(({ name: node, environment }) => {
    const listed = listedPeers(environment.PEERS ?? '');
    const peers = toKnow.filter(({ name }) => name !== node);
    const wanted = peers.map(({ name, environment }) => `${name}=http://${name}:${environment.PORT}`);
    const lacks = wanted.filter((peer) => !listed.includes(peer));
    return lacks.length > 0 ? { node, lacks, line: lines?.get(node) } : [];
  });
}

/** The entries of `PEERS`, as `name=url`. Like the nodes, it ignores spaces around names and URLs. */
export function listedPeers(peers: string): string[] {
  return peers.split(',').map((peer) =>
    peer
      .trim()
      .replace(/\s*=\s*/, '=')
      .replace(/\/$/, ''),
  );
}

async function respondingByHand(target: SessionTarget): Promise<DeployedNode[]> {
  const runtime = await findDockerProject(target);
  if (!runtime?.containers) return [];
  const states = await runtime.states();
  const byHand = (await runtime.containers()).filter(({ createdBy }) => createdBy === 'compose');
  const nodes = byHand.map(async (container) => {
    // If a container couldn't get its port, another program responds there.
    if (states[container.name]?.status !== 'running') return [];
    const answer = await askHealth(container.url, TIMEOUT_MS);
    return answer.ok ? { ...container, id: answer.body.id, leader: answer.body.leader } : [];
  });
  return (await Promise.all(nodes)).flat();
}

/** This course folder if dsc has started its nodes, and others with a node on one of the Compose file's ports. */
async function foldersWithPorts({ workspace, home, composeFile }: SessionTarget): Promise<string[]> {
  const model = await readCompose(composeFile, { environment: process.env }).catch(rethrowIfBug);
  const wanted = model?.services.flatMap(({ ports }) => ports.map(({ host }) => String(host))) ?? [];
  const folders = (await readStackRecord(home)) ? [workspace] : [];
  for (const stack of await registeredStacks()) {
    if (stack.home === home || !isInPlace(stack)) continue;
    // Another folder's problems mustn't stop this command.
    const urls = (await urlsOf(stack).catch(rethrowIfBug)) ?? [];
    if (urls.some((url) => wanted.includes(new URL(url).port))) folders.push(dirname(stack.home));
  }
  return folders;
}

async function urlsOf({ runtime, project, home }: RegisteredStack): Promise<string[]> {
  const record = await readStackRecord(home);
  if (record) return Object.values(record.placement.nodes);
  // Nodes that were started by hand have no record.
  const containers = await (await reopenRuntime(runtime, project, home)).containers?.();
  return containers?.map(({ url }) => url) ?? [];
}

/** Cached, because the loop asks every few seconds. */
let hasCompose = false;

async function whyUnavailable(): Promise<{ why: string; fix: string } | undefined> {
  const { findEngineForNodes } = await import('../stack/docker/engine.ts');
  const engine = await findEngineForNodes(process.env);
  if (!engine.found) return { why: engine.why, fix: engine.fix };
  const { execa } = await import('execa');
  const run = execa({ reject: false, timeout: TIMEOUT_MS });
  hasCompose ||= !(await run`docker compose version`).failed;
  if (hasCompose) return undefined;
  return { why: '"docker compose version" failed', fix: "Install Docker's Compose plugin." };
}
