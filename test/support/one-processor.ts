/**
 * In test/ci, each of Vitest's workers has one processor to itself, so commands in its process are told that there's
 * only one. A second thread would compile the same code again, which costs a third more CPU time. The quick tier, the
 * matrix (also when it repeats these files), and a dsc in a process of its own use all processors.
 */
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { expect } from 'vitest';
import { packagePath } from '../../src/machine/package-root.ts';

if (expect.getState().testPath?.startsWith(packagePath('test', 'ci')) && !process.env.DSC_REPEATS) {
  const { loadavg } = os;
  const processors = os.availableParallelism();
  os.availableParallelism = () => 1;
  os.loadavg = () => loadavg().map((load) => load / processors);
  syncBuiltinESMExports();
}
