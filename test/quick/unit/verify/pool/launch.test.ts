import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Language } from '../../../../../src/course/lessons/languages.ts';
import { readCommands } from '../../../../../src/course/workspace/program-commands.ts';
import { programLanguage } from '../../../../../src/course/workspace/programs.ts';
import type { Plan, Target } from '../../../../../src/verify/engine.ts';
import { Engine } from '../../../../../src/verify/engine.ts';
import { loadChecks } from '../../../../../src/verify/load-checks.ts';
import { readLaunch } from '../../../../../src/verify/pool/launch.ts';
import { Workers } from '../../../../../src/verify/pool/workers.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { needs } from '../../../../support/needs.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import { writtenSolution } from '../../../../support/virtual-time.ts';

/** Our solution for session 1 as a program from scratch, with these commands, and a line for node2 in its Compose file. */
async function starting(
  commands: object,
  node2 = 'command: ["messaging"]',
  language: Language = 'typescript',
) {
  const guided = await writtenSolution(1, { languages: [language] });
  const folder = join(guided.code[language], '..', 'messaging');
  await rename(guided.code[language], folder);
  await writeFile(join(folder, 'program.json'), JSON.stringify(commands));
  const source = { ...guided, code: { typescript: folder, python: folder } };
  const composeFile = join(source.code[language], '..', 'docker-compose.yml');
  const ours = await readFile(source.composeFile, 'utf8');
  await writeFile(composeFile, ours.replace('  node2:\n', `  node2:\n    ${node2}\n`));
  return { ...source, composeFile };
}

async function simulate(target: Target) {
  const engine = new Engine(new Workers(1));
  onTestFinished(() => engine.close());
  const checks = (await loadChecks(1)).slice(0, 1);
  const { signal } = new AbortController();
  const plan: Plan = { target, functions: [], checks, seed: 1, all: false, whole: false, phases: 'virtual' };
  return (await engine.verify(plan, { signal })).result;
}

test("simulated nodes get the course's settings, whatever the shell has", async () => {
  vi.stubEnv('MODE', 'ap');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { model } = await readLaunch(await writtenSolution(3));
  expect(model.services[0]!.environment.MODE).toBe('cp');
});

test.each([
  ['another program', { start: ['./server'] }, 'node1 runs "./server messaging"'],
  ['a flag that loads other code', { start: ['node', '--import=./a.ts', 'main.ts'] }, 'a.ts'],
  ['a build', { build: ['make'], start: ['node', 'main.ts'] }, 'compiled'],
])('with %s, the TypeScript beside it is not judged', async (_, commands, why) => {
  const { verdict, results } = await simulate(await starting(commands));
  expect(verdict).toBe('inconclusive');
  expect(results).toMatchObject([
    { outcome: { reason: 'not-simulated', why: expect.stringContaining(why) } },
  ]);
});

test("the program gets the arguments of program.json and of the learner's Compose file", async () => {
  const source = await starting({ start: ['node', './main.ts', '-v'] }, 'command: ["mine"]');
  const { model, mains } = await readLaunch(source);
  expect(mains).toEqual({ typescript: 'main.ts' });
  expect(model.services.map(({ command }) => command.join(' '))).toEqual([
    '-v messaging',
    '-v mine',
    '-v messaging',
  ]);
});

test("a Compose file that dsc can't start doesn't block virtual time", async () => {
  const source = await starting({ start: ['node', 'main.ts'] }, 'container_name: mine');
  expect((await readLaunch(source)).model.services).toHaveLength(3);
});

test.each([
  [{}, '"start" is missing'],
  [{ start: 'node main.ts' }, '"start" has to be a list'],
  [{ start: [] }, '"start" has to begin'],
  [{ start: ['node main.ts'] }, '"start" needs a separate string'],
  [{ start: ['npm', 'start'] }, '"start" has to start your program directly'],
  [{ start: ['./a'], build: ['make', 2] }, '"build.1" has to be a string'],
  [{ start: ['./a'], build: ['a', '&&', 'b'] }, `"build" can't use operators`],
  [{ start: ['./a'], biuld: ['make'] }, '"biuld" is unknown'],
  [{ start: ['node', 'dist/main.js'] }, '"build" is missing'],
])('the error for %j names the field', async (commands, why) => {
  const folder = await temporaryFolder();
  await writeTree(folder, { 'program.json': JSON.stringify(commands) });
  await expect(readCommands(folder)).rejects.toMatchObject({
    exitCode: 2,
    why: expect.stringContaining(why),
  });
});

test("guided code, and a program without program.json, have their language's commands", async () => {
  const folder = await temporaryFolder();
  await writeTree(folder, { 'typescript/program.json': '{ "start": ["./a"] }', 'store/go.mod': '' });
  expect(await readCommands(join(folder, 'typescript'))).toEqual({ start: ['node', 'main.ts'] });
  expect(await readCommands(join(folder, 'store'))).toMatchObject({ start: ['./server'] });
});

for (const [language, program, ending] of [
  ['typescript', 'node', 'ts'],
  ['python', 'python3', 'py'],
] as const)
  test(`${language} is simulated from the file that program.json names`, needs(language), async () => {
    const source = await starting({ start: [program, `mine.${ending}`] }, undefined, language);
    const file = (name: string) => join(source.code[language], `${name}.${ending}`);
    await rename(file('main'), file('mine'));
    await writeFile(file('main'), 'this is no program');
    expect((await simulate(source)).verdict).toBe('pass');
  });

test.each([
  ['python', '"python3", "server.py"', 'main.ts'],
  ['typescript', '"node", "server.ts"', 'go.mod'],
  ['go', '"./server"', 'go.mod'],
])("a program is in %s if that's what its program.json starts", async (language, words, beside) => {
  const folder = await temporaryFolder();
  await writeTree(join(folder, 'store'), { 'program.json': `{ "start": [${words}] }`, [beside]: '' });
  expect(programLanguage(folder, 'store')).toBe(language);
});
