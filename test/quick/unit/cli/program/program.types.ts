/** `tsc -p .` checks this file, and nothing runs it. A command's options have the names and types of their declaration. */
import { expectTypeOf } from 'vitest';
import { commandLine, type OptionsOf } from '../../../../../src/cli/program/program.ts';

expectTypeOf<keyof OptionsOf<'logs'>>().toEqualTypeOf<'node' | 'follow'>();
expectTypeOf<OptionsOf<'verify'>['seed']>().toEqualTypeOf<number | undefined>();
expectTypeOf<OptionsOf<'start'>['runtime']>().toEqualTypeOf<'docker' | 'process' | undefined>();
expectTypeOf<OptionsOf<'call'>['items']>().toEqualTypeOf<string[]>();
// @ts-expect-error There's no --tail.
commandLine('logs', { node: 'node1', tail: 5 });
