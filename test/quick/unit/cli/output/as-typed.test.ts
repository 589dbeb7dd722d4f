import { join } from 'node:path';
import { Chalk } from 'chalk';
import { expect, onTestFinished, test, vi } from 'vitest';
import { asTyped } from '../../../../../src/cli/output/as-typed.ts';
import { unbroken } from '../../../../../src/cli/output/paragraph.ts';
import { buildProgram } from '../../../../../src/cli/program/program.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { courseIn } from '../../../../support/course-folder.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const NPX = { npm_lifecycle_event: 'npx', npm_lifecycle_script: "'dsc'" };
const commands = buildProgram(async () => {}).commands.map((command) => command.name());

test.each([...commands, '--help'])('with npx, suggestions for "dsc %s" start with npx', (name) => {
  const bold = new Chalk({ level: 1 }).bold(unbroken(`dsc ${name}`));
  expect(asTyped(`Fix it, then: dsc ${name} 1 (or "dsc ${name}")\n${bold}`, NPX)).toBe(
    `Fix it, then: npx dsc ${name} 1 (or "npx dsc ${name}")\n${bold.replace('dsc', 'npx dsc')}`,
  );
});

test.each([
  "dsc couldn't tell whether your code passes this check.",
  'Run npx dsc verify, or node /opt/dsc start.js',
])('"%s" stays unchanged', (text) => {
  expect(asTyped(text, NPX)).toBe(text);
});

test.each(['pnpm', 'yarn', 'bun'])('with %s, suggestions start with npx, too', (manager) => {
  const env = { npm_config_user_agent: `${manager}/1.0.0 npm/? node/v24.0.0 linux x64` };
  expect(asTyped('Next: dsc verify', env)).toBe('Next: npx dsc verify');
});

test.each([{}, { npm_lifecycle_event: 'npx', npm_lifecycle_script: 'vitest run' }])(
  "if dsc is on PATH, suggestions don't start with npx",
  (env) => {
    expect(asTyped('Next: dsc verify', env)).toBe('Next: dsc verify');
  },
);

test.each([
  ['outside a course folder', () => temporaryFolder(), '@school/dsc'],
  ['in a course folder', async () => courseIn(await temporaryFolder(), '1'), 'dsc'],
])('%s, a package with another name suggests the command that runs it', async (_, typedIn, name) => {
  const env = { ...NPX, INIT_CWD: await typedIn() };
  const root = await temporaryFolder();
  await writeTree(root, { 'package.json': '{"name":"@school/dsc"}' });
  const packageRoot = '../../../../../src/machine/package-root.ts';
  vi.resetModules();
  vi.doMock(packageRoot, () => ({ packagePath: (...parts: string[]) => join(root, ...parts) }));
  onTestFinished(() => vi.doUnmock(packageRoot));
  const installed = await import('../../../../../src/cli/output/as-typed.ts');
  const text = installed.asTyped('dsc start, and then npx dsc', env);
  expect(text).toBe(`npx ${name} start, and then npx ${name}`);
  expect(installed.asTyped(text, env)).toBe(text);
});
