import { afterAll, expect, test } from 'vitest';
import { withCode } from '../../../accuracy/solution.ts';
import { referenceFunctionFor } from '../../../src/book/site/reference-function.ts';
import { deriveTree, solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { findFunction } from '../../../src/course/derive/our-versions.ts';
import { findStub, withReferenceFunction } from '../../../src/course/derive/reference-functions.ts';
import { loadTasks } from '../../../src/course/derive/tasks.ts';
import { exerciseFile, LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { loadLessons } from '../../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { Engine } from '../../../src/verify/engine.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { LOCAL } from '../../../src/verify/local/platform.ts';

const engine = new Engine({ ...LOCAL, processors: 1 });
afterAll(() => engine.close());

const cases = (await loadLessons()).flatMap((lesson) =>
  LANGUAGES.map((language) => ({ session: lesson.number, lesson, language })),
);

test.for(cases)(
  'reference functions pass, and move no line: session $session in $language',
  async ({ session, lesson, language }, { signal }) => {
    const starter = await deriveTree(language, { session, kind: 'starter' });
    const solution = await solutionOf(language, session);
    const files = new Map(starter);
    for (const { name: id, file } of await loadTasks([lesson])) {
      const path = exerciseFile(file, language);
      const named = { id, file };
      const stub = findStub(files.get(path)!, starter.get(path)!, named, language)!;
      expect(stub.line).toBe(findFunction(starter, named, language)?.line);
      const referenceFunction = referenceFunctionFor(findFunction(solution, named, language)!, language);
      files.set(
        path,
        withReferenceFunction(files.get(path)!, starter.get(path)!, stub, referenceFunction, language),
      );
    }
    const functions = await loadFunctions(session, language);
    const { results } = await withCode({ session, languages: [language] }, async (code) => {
      await writeTree(code.code[language], files);
      const plan = {
        target: { ...code, track: GUIDED },
        functions,
        checks: [],
        seed: 1,
        phases: 'virtual',
        whole: false,
        all: true,
      } as const;
      return (await engine.verify(plan, { signal })).result;
    });
    expect(results.map(({ outcome }) => outcome)).toMatchObject(functions.map(() => ({ kind: 'kept' })));
  },
);
