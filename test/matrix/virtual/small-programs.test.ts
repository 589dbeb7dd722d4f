/** Proves that the results in the table are Node's. The quick tests expect the same ones from the simulator. */
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { folderWith } from '../../support/simulated-node.ts';
import { SMALL_PROGRAMS } from '../../support/small-programs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

// The simulator has Linux's error codes.
test.runIf(process.platform === 'linux').each(SMALL_PROGRAMS)(
  'Node prints what a simulated node does: $code',
  async ({ program, printed }) => {
    const options = { cwd: await folderWith(program), env: { DATA_DIR: await temporaryFolder() } };
    expect((await execa(process.execPath, ['main.ts'], options)).stdout).toBe(printed);
  },
);
