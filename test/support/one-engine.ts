/** For a file with many verdicts. As in the loop, they share their threads, which take longer to start than to judge. */
import { afterAll } from 'vitest';
import { buildProgram, type Dispatch, type OptionsOf } from '../../src/cli/program/program.ts';
import { verifyInMode } from '../../src/cli/verify/modes.ts';
import { Engine } from '../../src/verify/engine.ts';
import { inThisProcess, json, withDefaults } from './dsc.ts';
import type { VerifyOutput } from './outputs.ts';

/**
 * Call this at the top of a file. The threads end after its last test.
 * @returns a function that does what `dsc verify <words> --json` does in a folder, but throws its errors
 */
export function verifyOnOneEngine() {
  const engine = new Engine();
  afterAll(() => engine.close());
  return async (folder: string, ...words: string[]): Promise<VerifyOutput> => {
    const run = await inThisProcess(folder, {}, async (context) => {
      const dispatch: Dispatch = async (_, options) =>
        void (await verifyInMode(options as OptionsOf<'verify'>, context, engine));
      await buildProgram(dispatch).parseAsync(withDefaults(['verify', ...words, '--json']), { from: 'user' });
      return undefined;
    });
    return json(run);
  };
}
