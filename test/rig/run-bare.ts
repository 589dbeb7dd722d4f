/**
 * Runs a shell's commands on a bare machine, in the current folder.
 *   node test/rig/run-bare.ts "npm test"
 */
import { spawnSync } from 'node:child_process';
import { startBareMachine } from './bare-machine.ts';

using machine = await startBareMachine();
process.exitCode = spawnSync(...machine.enter(process.argv[2]), { stdio: 'inherit' }).status ?? 1;
