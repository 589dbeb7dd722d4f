/**
 * Runs unmodified nodes in virtual time. Clocks, timers, the network, disks, and random numbers all depend on one seed,
 * so waiting costs nothing, and every run can be repeated exactly.
 *
 * This program starts three Raft nodes, kills their leader, and comes back a minute later. To try it, save it in the
 * repository's root, and run it with `npx node`.
 *
 * ```ts
 * import { setTimeout as sleep } from 'node:timers/promises';
 * import { buildProgram, compile, NodeProcess, SimulatedCluster, World } from './src/simulator/index.ts';
 * import { readCompose } from './src/stack/compose/read-compose.ts';
 *
 * const model = await readCompose('compose/04-consensus/docker-compose.yml', { environment: {} });
 * const program = compile(await buildProgram('solutions', 'consensus'));
 * const makeNode = (world, { name }, output) => new NodeProcess(world, name, program, output);
 *
 * for (const seed of [1, 2, 1]) {
 *   const cluster = new SimulatedCluster(new World(seed), model, makeNode);
 *   await cluster.run(async (stack) => {
 *     await stack.run(['node1', 'node2', 'node3']);
 *     await sleep(5_000);
 *     const { leader } = await stack.health('node1');
 *     await stack.faults.inject({ kind: 'kill', node: leader });
 *     await sleep(60_000);
 *     const after = await stack.health(leader === 'node1' ? 'node2' : 'node1');
 *     const { messages } = cluster.recording();
 *     console.log(`seed ${seed}: ${leader}, then ${after.leader}, with ${messages.length} messages`);
 *   });
 * }
 * ```
 *
 * Those three minutes take about a second, and the same seed gives the same run on every machine:
 *
 * ```text
 * seed 1: node2, then node1, with 1286 messages
 * seed 2: node3, then node2, with 1290 messages
 * seed 1: node2, then node1, with 1286 messages
 * ```
 *
 * Where things are:
 *
 * - `cluster.ts` is what the example uses. `runtime.ts` starts, kills, and pauses its nodes, behind the same `Runtime`
 *   as Docker and local processes. The proxy and the faults are the real ones, from `stack/`.
 * - `world/` is the model: the scheduler (read it first), the network, the disks, and what a process sees of them. It
 *   needs neither Node nor a browser.
 * - `node/` runs a world in Node. It bundles a TypeScript program, gives it simulated built-ins, and notices when it
 *   reaches past them.
 * - `python/` lets Python processes take turns in that world. Their side is `python/simulation/` in the repository's root.
 * - `browser/` runs a world in a page of the book, one event at a time.
 *
 * This file loads all of it except `browser/`. Pages start from `browser/cluster.ts` instead, to stay small. dsc's main
 * thread runs no worlds, so it imports only a few single files, and starts faster.
 */
export { SimulatedCluster } from './cluster.ts';
export {
  afterMessages,
  drive,
  realNow,
  realTurn,
  replaceBuiltIns,
  runningNode,
  stopClockForFiles,
} from './node/host.ts';
export { compile, NodeProcess, onLeaving } from './node/node-process.ts';
export { buildProgram, type Program } from './node/program.ts';
export { standStill } from './node/real-work.ts';
export { currentPlaces, placesOfError } from './node/stack-traces.ts';
export { PythonProcess } from './python/process.ts';
export {
  type Caller,
  type Leaving,
  type PythonHost,
  type PythonProgram,
  SimulatorDidNotStart,
} from './python/program.ts';
export { startPython } from './python/start.ts';
export type { MakeNode, Recording, StateChange } from './runtime.ts';
export { EPOCH } from './world/clock.ts';
export { SimulatedProcess } from './world/process.ts';
export { type CompiledProgram, PARAMETERS, type Surroundings } from './world/program-process.ts';
export type { Scheduled } from './world/scheduler.ts';
export {
  LeftSimulation,
  type Place,
  type Runaway,
  type Unsimulated,
  World,
} from './world/world.ts';
