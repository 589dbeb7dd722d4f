/** Course folders with running nodes, for tests of the commands that use them. */
import { mkdtemp, realpath, rm } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect } from 'vitest';
import { dsc, json } from './dsc.ts';
import { MadeUpEngine } from './made-up-engine.ts';
import type { StatusOutput } from './outputs.ts';
import { temporaryFolder } from './temporary-folder.ts';

/**
 * Starts nodes, which the caller has to stop.
 * @param options what follows `dsc start`
 */
export async function startNodes(course: string, options: string) {
  /** @param command the words after `dsc`, separated by spaces */
  const run = (command: string) => dsc(command.split(' '), course);
  const status = async () => json<StatusOutput>(await run('status --json'));
  const faults = async () => (await status()).faults.map(({ what }) => what);
  expect(await run(`start ${options} --yes --dir .`)).toMatchObject({ exitCode: 0 });
  return { course, run, status, faults };
}

/** Runs our solution as processes, until the last test of the file has ended. */
export async function sharedNodes(session: number) {
  const course = await realpath(await mkdtemp(join(tmpdir(), 'dsc-test-')));
  afterAll(async () => {
    await dsc(['stop'], course);
    await rm(course, { recursive: true, force: true });
  });
  return startNodes(course, `${session} --solution --runtime process`);
}

/**
 * Starts nodes that run no code, so the test decides what they say.
 * @param options what follows `dsc start`
 */
export async function madeUpNodes(options: string, existing?: MadeUpEngine) {
  const engine = existing ?? (await MadeUpEngine.start());
  const nodes = await startNodes(await temporaryFolder(), `${options} --runtime docker`);
  const containerOf = (node: string) =>
    [...engine.containers.values()].find(({ definition }) => definition.Env?.includes(`NODE_ID=${node}`))!;
  /** From now until its next restart, the node responds like this. */
  const respond = (node: string, listener: RequestListener) =>
    void containerOf(node).server!.removeAllListeners('request').on('request', listener);
  /** Adds fields to the node's `/health`. */
  const report = (node: string, fields: () => object) => {
    const { Env = [] } = containerOf(node).definition;
    const { CLUSTER_ID: cluster } = Object.fromEntries(Env.map((pair) => pair.split('=')));
    respond(node, (_, response) => response.end(JSON.stringify({ id: node, cluster, ...fields() })));
  };
  // Volumes have no content here, so a label stands in for it.
  for (const labels of engine.volumes.values()) labels.content = 'mine';
  /** The nodes whose disks haven't been deleted since the start. */
  const withData = () =>
    [...engine.volumes]
      .flatMap(([name, { content }]) => (content && /_(\w+)-data/.exec(name)?.[1]) || [])
      .sort();
  return { ...nodes, engine, containerOf, respond, report, withData };
}
