import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { programLanguage } from '../../../src/course/workspace/empty-programs.ts';
import type { Plan, Target } from '../../../src/verify/engine.ts';
import { Engine } from '../../../src/verify/engine.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { readLaunch } from '../../../src/verify/local/launch.ts';
import { LOCAL } from '../../../src/verify/local/platform.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writtenSolution } from '../../support/virtual-time.ts';

/** Our solution for session 1, with another end of its Dockerfile, and other lines for node2 in its Compose file. */
async function starting(lines: string, node2 = 'command: ["messaging"]', language: Language = 'typescript') {
  const by = (text: string) => text.replace(/^ENTRYPOINT.*/ms, `COPY . .\n${lines}`);
  const source = await writtenSolution(1, { languages: [language], change: { file: 'Dockerfile', by } });
  const composeFile = join(source.code[language], '..', 'docker-compose.yml');
  const ours = await readFile(source.composeFile, 'utf8');
  await writeFile(composeFile, ours.replace('  node2:\n', `  node2:\n    ${node2}\n`));
  return { ...source, composeFile };
}

async function simulate(target: Target) {
  const engine = new Engine({ ...LOCAL, processors: 1 });
  onTestFinished(() => engine.close());
  const checks = (await loadChecks(1)).slice(0, 1);
  const { signal } = new AbortController();
  const plan: Plan = { target, functions: [], checks, seed: 1, all: false, whole: false, phases: 'virtual' };
  return (await engine.verify(plan, { signal })).result;
}

const NODE = 'ENTRYPOINT ["node", "main.ts"]';

test.each([
  ['another program', 'ENTRYPOINT ["./server"]', undefined, 'node1 runs "./server messaging"'],
  ['a flag that loads other code', 'ENTRYPOINT ["node", "--import=./a.ts", "main.ts"]', undefined, 'a.ts'],
  ['a file under another name', `COPY shared/ messaging/\n${NODE}`, undefined, 'other places'],
  [
    'a variable that loads other code',
    `ENV NODE_OPTIONS=--import=./a.ts\n${NODE}`,
    undefined,
    'NODE_OPTIONS',
  ],
  ['a build step', `FROM node AS build\nCOPY . .\nRUN ["make"]\n${NODE}`, undefined, 'compiled'],
  ["the Compose file's entrypoint", NODE, 'entrypoint: ["./server"]', 'node2 runs "./server'],
  ['another file for one node', NODE, 'entrypoint: node other.ts', 'main.ts, other.ts'],
])('with %s, the TypeScript beside it is not judged', async (_, lines, node2, why) => {
  const { verdict, results } = await simulate(await starting(lines, node2));
  expect(verdict).toBe('inconclusive');
  expect(results).toMatchObject([
    { outcome: { reason: 'not-simulated', why: expect.stringContaining(why) } },
  ]);
});

test("the program gets the arguments of the Dockerfile and of the learner's Compose file", async () => {
  const source = await starting('ENTRYPOINT ["node", \\\n  "/app/main.ts", "-v"]', 'command: ["mine"]');
  const { model, mains } = await readLaunch(source);
  expect(mains).toEqual({ typescript: 'main.ts' });
  expect(model.services.map(({ command }) => command.join(' '))).toEqual([
    '-v messaging',
    '-v mine',
    '-v messaging',
  ]);
});

test('a Dockerfile that live nodes refuse is refused in virtual time, too', async () => {
  const source = await starting('ENTRYPOINT ["node", "dist/main.js"]');
  await expect(simulate(source)).rejects.toMatchObject({ code: 'dockerfile-not-built' });
});

test("simulated nodes get the image's variables, unless the Compose file sets them", async () => {
  const { model } = await readLaunch(await starting(`ENV MODE=fast PORT=3000\n${NODE}`));
  expect(model.services[0]?.environment).toMatchObject({ MODE: 'fast', PORT: '8080' });
});

test.each<[Language, string, string]>([
  ['typescript', 'node', 'ts'],
  ['python', 'python3', 'py'],
])('%s is simulated from the file that the ENTRYPOINT names', async (language, program, ending) => {
  const source = await starting(`ENTRYPOINT ["${program}", "mine.${ending}"]`, undefined, language);
  const file = (name: string) => join(source.code[language], `${name}.${ending}`);
  await rename(file('main'), file('mine'));
  await writeFile(file('main'), 'this is no program');
  expect((await simulate(source)).verdict).toBe('pass');
});

test.each([
  ['python', '"python3", "server.py"', 'main.ts'],
  ['typescript', '"node", "server.ts"', 'go.mod'],
  ['go', '"./server"', 'go.mod'],
])("a program is in %s if that's what its ENTRYPOINT starts", async (language, words, beside) => {
  const folder = await temporaryFolder();
  await writeTree(join(folder, 'store'), { Dockerfile: `ENTRYPOINT [${words}]`, [beside]: '' });
  expect(programLanguage(folder, 'store')).toBe(language);
});
