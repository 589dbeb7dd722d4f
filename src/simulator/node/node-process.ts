import { createRequire } from 'node:module';
import { Script } from 'node:vm';
import { type CompiledProgram, PARAMETERS, type Platform, ProgramProcess } from '../world/program-process.ts';
import type { World } from '../world/world.ts';
import { withinBounds } from './boundary.ts';
import { nodeBuiltInsOf } from './built-ins.ts';
import type { Program } from './program.ts';
import { currentPlace, mapStackTraces } from './stack-traces.ts';

const require = createRequire(import.meta.url);

const compiled = new WeakMap<Program, CompiledProgram>();

/**
 * Compiles a program once. Each call to the result starts a process with its own module instances, but V8
 * doesn't have to optimize the code again.
 */
export function compile(program: Program): CompiledProgram {
  const known = compiled.get(program);
  if (known) return known;
  mapStackTraces(program);
  const code = `(async (${PARAMETERS.join(', ')}) => {\n${program.code}\n})`;
  const start = new Script(code, { filename: program.file, lineOffset: -1 }).runInThisContext();
  compiled.set(program, start);
  return start;
}

const NODE: Platform = {
  builtInsOf: nodeBuiltInsOf,
  moduleOf: (given, modules, leave) => {
    const name = given.replace(/^node:/, '');
    const genuine = require(`node:${name}`);
    if (typeof genuine === 'function') return genuine;
    const simulated = Object.getOwnPropertyDescriptors(modules[name] ?? {});
    return Object.defineProperties(withinBounds(name, genuine, leave), simulated);
  },
  process,
  currentPlace,
};

/** A node written in TypeScript, in a world that runs in Node. */
export class NodeProcess extends ProgramProcess {
  /** @param output where to add the lines it prints */
  constructor(world: World, name: string, program: CompiledProgram, output: string[]) {
    super(world, name, program, output, NODE);
  }
}
