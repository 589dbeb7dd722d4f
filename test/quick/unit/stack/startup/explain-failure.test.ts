import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import type { Service } from '../../../../../src/stack/compose/model.ts';
import { explainExit } from '../../../../../src/stack/startup/explain-failure.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test("a silent exit is traced to the learner's file rather than one in shared/", async () => {
  const context = await temporaryFolder();
  const files = {
    'main.ts': "import './shared/storage.ts';\nimport './store/ring.ts';",
    'shared/storage.ts': 'export const giveUp = () => process.exit(1);',
    'store/ring.ts': 'process.exit(0);',
  };
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(context, path)), { recursive: true });
    await writeFile(join(context, path), text);
  }
  const service = { name: 'node1', build: { context, dockerfile: 'Dockerfile' } } as Service;
  const { error } = await explainExit(
    { service, output: async () => [] },
    { status: 'exited', exitCode: 0, signal: null },
  );
  expect(error?.place?.file).toBe(join(context, 'store/ring.ts'));
});
