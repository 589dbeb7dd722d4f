/** What our solutions and starters do beyond the contract, which the course's checks can't demand of learners. */
import { once } from 'node:events';
import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { alter } from '../../../../accuracy/alteration.ts';
import { deriveTree } from '../../../../src/course/derive/derive-tree.ts';
import { type Language, parseLanguages } from '../../../../src/course/lessons/languages.ts';
import { loadLesson } from '../../../../src/course/lessons/sessions.ts';
import { composeFile } from '../../../../src/course/workspace/compose-folder.ts';
import { installNodePackages } from '../../../../src/course/workspace/node-packages.ts';
import { writeTree } from '../../../../src/machine/files/files.ts';
import { packagePath } from '../../../../src/machine/package-root.ts';
import { buildProgram } from '../../../../src/simulator/node/program.ts';
import type { FromWorker, Setup } from '../../../../src/verify/pool/jobs.ts';
import { readLaunch } from '../../../../src/verify/pool/launch.ts';
import { prepareCode } from '../../../../src/verify/pool/prepare.ts';
import { Thread } from '../../../../src/verify/pool/thread.ts';
import { repeats } from '../../../support/repeats.ts';
import { GROUPS } from './all.ts';
import { type CaseGroup, idOf } from './case.ts';

const worker = new Thread(new URL('./worker.ts', import.meta.url));
const root = await realpath(await mkdtemp(join(tmpdir(), 'dsc-test-')));

beforeAll(() => installNodePackages(root));

afterAll(async () => {
  await worker.terminate();
  await rm(root, { recursive: true, force: true });
});

for (const group of GROUPS) {
  describe.each(repeats(group.patterns ?? ['ts', 'py']))(`${group.title} in %s`, (pattern) => {
    beforeAll(async () =>
      worker.postMessage({ type: 'setup', setup: await setUp(group, parseLanguages(pattern)) }),
    );

    for (const each of group.cases) {
      test(each.name, async () => {
        worker.postMessage({ type: 'judge', job: { id: idOf(group, each), seed: 1 }, lane: 0 });
        const [reply] = (await once(worker, 'message')) as [FromWorker];
        if (reply.type === 'failed') throw reply.error;
        expect(reply.type === 'done' ? reply.result.outcome : reply).toEqual({ kind: 'passed', facts: [] });
      });
    }
  });
}

async function setUp(group: CaseGroup, languages: readonly Language[]): Promise<Setup> {
  const folder = await mkdtemp(join(root, 'code-'));
  const code = { typescript: join(folder, 'typescript'), python: join(folder, 'python') };
  for (const language of languages) await writeTree(code[language], await filesOf(group, language));
  const lesson = await loadLesson(group.session);
  const source = { lesson, languages, code, composeFile: composeFile(packagePath(), lesson) };
  // `prepare` would also load the code in a real process, which takes longer than most cases.
  const { model, mains } = await readLaunch(source);
  const program = mains.typescript ? await buildProgram(code.typescript, lesson.system) : undefined;
  return { ...(await prepareCode(source)), cluster: { model, mains, program } };
}

async function filesOf({ title, session, kind, solved, bug }: CaseGroup, language: Language) {
  const files = await deriveTree(language, { session, kind });
  if (bug) {
    const { file, replace } = bug[language];
    return new Map([...files, [file, alter({ id: title, file, replace }, String(files.get(file)))]]);
  }
  if (!solved) return files;
  const solution = await deriveTree(language, { session, kind: 'snapshot' });
  const replaced = [...solution].filter(([path]) => path.startsWith(`${solved}.`));
  return new Map([...files, ...replaced]);
}
