import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../src/machine/package-root.ts';
import { leftoversOf, requireEngine, sessionVolumes } from '../support/docker-stack.ts';
import { dsc, json } from '../support/dsc.ts';
import type { StartOutput, VerifyOutput } from '../support/outputs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** The version of the code in each round. Some rounds have no edit, and one undoes an edit. */
const ROUNDS = [1, 2, 2, 3, 1, 1];

const PROGRAMS = {
  TypeScript: {
    start: 'start session-1',
    check: 'echo-comes-back',
    file: 'typescript/messaging/retry.ts',
    printing: (text: string) => `console.log('${text}');`,
  },
  Python: {
    start: 'start session-1 --lang py',
    check: 'echo-comes-back',
    file: 'python/messaging/retry.py',
    printing: (text: string) => `print("${text}")`,
  },
  Go: {
    start: 'start session-8 --from-scratch --lang go',
    check: 'one-vote-a-term',
    file: 'consensus/main.go',
    printing: (text: string) => `func init() { println("${text}") }`,
  },
};

/** Tests several rounds of edits with nodes in Docker. */
export function editAndVerify(language: keyof typeof PROGRAMS): void {
  const { start, check, file, printing } = PROGRAMS[language];
  test(`in ${language}, every round judges the latest code and rebuilds one layer, and stop leaves only the data`, async () => {
    const engine = await requireEngine();
    const course = await temporaryFolder();
    const run = async (command: string) => {
      const ran = await dsc(command.split(' '), course);
      expect(ran.exitCode, ran.stdout + ran.stderr).toBe(0);
      return ran;
    };
    onTestFinished(async () => void (await dsc(['stop', '--wipe'], course)));
    await run(`${start} --runtime docker --yes`);
    let solution = packagePath('accuracy', 'controls', 'elections-in-go');
    const [folder = ''] = file.split('/');
    if (language !== 'Go') {
      await run('solution --out solved');
      solution = join(course, 'solved', folder);
    }
    await cp(solution, join(course, folder), { recursive: true });
    const { project, session } = json<StartOutput>(await run('start --runtime docker --json'));
    const lowerLayers = async () =>
      (await engine.docker.getImage(`${project}-node1`).inspect()).RootFS.Layers?.slice(0, -1);
    const atFirst = await lowerLayers();
    const code = await readFile(join(course, file), 'utf8');

    for (const version of ROUNDS) {
      await writeFile(join(course, file), `${code}\n${printing(`version ${version}`)}\n`);
      const verified = json<VerifyOutput>(await run(`verify --live --only ${check} --json`));
      expect(verified).toMatchObject({ verdict: 'pass', runtime: 'docker' });
      const { stdout } = await run('logs node1');
      expect(stdout.match(/version \d/g)?.at(-1)).toBe(`version ${version}`);
      expect(await lowerLayers()).toEqual(atFirst);
    }

    if (language === 'Go') {
      await writeFile(join(course, file), `${code}var _ = missing\n`);
      const broken = await dsc(['verify'], course);
      expect(broken.exitCode).toBe(1);
      expect(broken.stdout).toMatch(/main\.go:\d+:9: undefined: missing/);
    }
    await run('stop');
    expect(await leftoversOf(engine, project)).toEqual(sessionVolumes(project, session));
    await run('stop --wipe');
    expect(await leftoversOf(engine, project)).toEqual([]);
  });
}
