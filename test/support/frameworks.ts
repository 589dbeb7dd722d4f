/** Course folders with the programs in test/fixtures/frameworks, made with the commands that a learner would use. */
import { appendFile, cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { onTestFinished } from 'vitest';
import { packagePath } from '../../src/machine/package-root.ts';
import type { VerifyResult } from '../../src/verify/result.ts';
import { dsc, json } from './dsc.ts';
import type { VerifyOutput } from './outputs.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** What all of the programs pass. Those with Express and FastAPI pass the whole session. */
export const FIRST_STAGES = 'listens,health,echoes,counts,takes-its-time';

export const FRAMEWORKS = {
  express: { lang: 'ts', packages: ['express@5.3.0', 'axios@1.23.0'] },
  fastify: { lang: 'ts', packages: ['fastify@5.12.10'] },
  hono: { lang: 'ts', packages: ['hono@5.0.6', '@hono/node-server@2.2.0'] },
  fastapi: { lang: 'py', packages: ['fastapi==0.168.5', 'uvicorn[standard]==0.58.0', 'httpx==0.29.0'] },
  flask: { lang: 'py', packages: ['flask==3.1.3'] },
  java: { lang: 'java', packages: ['com.google.code.gson:gson:2.15.0'] },
  rust: {
    lang: 'rust',
    packages: [
      'axum@0.8',
      'serde_json@1',
      'tokio',
      '--features=tokio/rt-multi-thread,tokio/macros,tokio/time',
    ],
  },
} as const;

export type Framework = keyof typeof FRAMEWORKS;

/** Starts session 1 from scratch in an empty folder, and writes the program, but doesn't add its packages. */
export async function writeProgram(name: Framework, course: string, runtime = 'process'): Promise<void> {
  const start = `start 1 --from-scratch --yes --lang ${FRAMEWORKS[name].lang} --runtime ${runtime}`;
  const { exitCode, stderr } = await dsc(start.split(' '), course);
  if (exitCode !== 0) throw new Error(stderr);
  await cp(packagePath('test/fixtures/frameworks', name), join(course, 'messaging'), { recursive: true });
}

/** The same in a temporary folder, whose nodes are stopped at the end of the test. */
export async function courseWith(name: Framework, runtime = 'process'): Promise<string> {
  const course = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop', '--wipe'], course)));
  await writeProgram(name, course, runtime);
  return course;
}

/** Runs `dsc verify`. @returns its JSON */
export async function verify(course: string, ...words: string[]) {
  return json<VerifyOutput>(await dsc(['verify', ...words, '--json'], course));
}

/** Where a run judged at least one check. */
export function runtimesOf({ phases }: VerifyResult): string[] {
  return phases.filter(({ checks }) => checks > 0).map(({ runtime }) => runtime);
}

/** Only lists the packages, as in a clone of a learner's repository. Installing them is up to dsc. */
export async function listPackages(name: Framework, course: string): Promise<void> {
  const { lang, packages } = FRAMEWORKS[name];
  const cwd = join(course, 'messaging');
  if (lang === 'ts') await execa({ cwd })`npm install --package-lock-only --save-exact ${packages}`;
  if (lang === 'py') await appendFile(join(cwd, 'requirements.txt'), packages.join('\n'));
  if (lang === 'rust') await execa({ cwd })`cargo add ${packages}`;
  if (lang === 'java') {
    const [group, artifact, version] = packages[0].split(':');
    const xml = `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId><version>${version}</version></dependency>`;
    const pom = join(cwd, 'pom.xml');
    await writeFile(pom, (await readFile(pom, 'utf8')).replace('<dependencies>', `$&${xml}`));
  }
}
