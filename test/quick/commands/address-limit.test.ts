import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { isLinux } from '../../../src/machine/system.ts';
import { TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { withProcessors } from '../../support/other-machines.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.runIf(isLinux).for([
  [4, 'doctor', 0, 'Version'],
  [4, 'verify 1 --solution --only backoffMs,echo-comes-back --simulated', 0, 'passed'],
  [3, 'doctor', 3, 'ulimit -v unlimited'],
] as const)(
  'with %i GB of addresses and eight processors, dsc %s exits with %i',
  async ([gb, words, code, text]) => {
    const script = `ulimit -c 0 -v ${gb * 2 ** 20}; exec "$0" "$1" ${words}`;
    const { exitCode, all } = await execa(
      'bash',
      ['-c', script, process.execPath, packagePath('bin/dsc.js')],
      {
        cwd: await temporaryFolder(),
        env: { ...TEST_ENVIRONMENT, ...withProcessors(8), DOCKER_HOST: 'tcp://127.0.0.1:1' },
        all: true,
        reject: false,
      },
    );
    expect([exitCode, all]).toEqual([code, expect.stringContaining(text)]);
  },
);
