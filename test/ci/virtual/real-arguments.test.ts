/** What a function gets in its check is what its signature promises. */

import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, expect, test } from 'vitest';
import { withCode } from '../../../accuracy/solution.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { findFunction, nameIn, type Sources } from '../../../src/course/derive/our-versions.ts';
import { visibleIn } from '../../../src/course/derive/task-api.ts';
import { loadTasks, type Task } from '../../../src/course/derive/tasks.ts';
import { exerciseFile, LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { repeats } from '../../support/repeats.ts';
import { complaintsAbout } from '../../support/virtual-time.ts';

const workers = new Workers(1);
afterAll(() => Promise.all([workers.close(), endSimulations()]));

/** TypeScript that throws unless a value has every public member of its type, and so on for those members. */
function reading(value: string, type: string, file: string, sources: Sources): string {
  const [, name, argument, isList] = /^(?:readonly )?(\w+)(?:<(\w+)>)?(\[\])?/.exec(type) ?? [];
  if (isList) return reading(`${value}[0]`, name!, file, sources);
  const declared = visibleIn(file, sources, 'typescript').find((each) => each.name === name);
  if (!declared) return '';
  const required = declared.members.filter(
    ({ signature }) => !/^(async )?(#|constructor|\w+\?)/.test(signature),
  );
  const members = required.map(({ name, signature }) => {
    const isThere = `'${name}' in ${value} || '${name}' in ${value}.constructor`;
    const own = signature.replace(`${name}: `, '').replace(/^Data$/, argument!);
    const inner = signature.startsWith(`${name}: `)
      ? reading(`${value}.${name}`, own, declared.file, sources)
      : '';
    return `if (!(${isThere})) throw new TypeError('no ${name}'); ${value}.${name}; ${inner}`;
  });
  const inherited = declared.bases.map((base) => reading(value, base, declared.file, sources));
  return `if (${value}) { ${[...members, ...inherited].join('')} }`;
}

async function readingInTypeScript({ session, name, file }: Task, source: string): Promise<string> {
  const sources = await solutionOf('typescript', session);
  const { text, owner } = findFunction(sources, { id: name, file }, 'typescript')!;
  const head = text.slice(0, text.indexOf(' {\n') + 2);
  const list = head.slice(head.indexOf('(') + 1, head.lastIndexOf('):'));
  const parameters = list.replace(/\{.*?\}|\(.*?\)/g, '').split(',');
  const path = `${file}.ts`;
  const fields = visibleIn(path, sources, 'typescript').find((each) => each.name === owner)?.members ?? [];
  const values = [
    ...parameters.map((each, n) => [`arguments[${n}]`, each.split(': ')[1]]),
    ...fields.map(({ name, signature }) => [`this.${name}`, signature.split(`${name}: `)[1]]),
  ];
  return source.replace(
    head,
    head + values.map(([value, type = '']) => reading(value!, type, path, sources)).join(''),
  );
}

function readingInPython({ name }: Task, source: string): string {
  const definition = new RegExp(`^( *)(async )?def ${nameIn(name, 'python')}\\(`, 'm');
  return `from read_everything import read_everything\n${source.replace(definition, '$1@read_everything\n$&')}`;
}

test.for(
  repeats(
    LANGUAGES.flatMap((language) =>
      [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].map((session) => ({ session, language })),
    ),
  ),
)(
  'in session $session in $language, each task can read every public field of every argument',
  ({ session, language }) =>
    withCode({ session, languages: [language] }, async (code) => {
      await copyFile(
        packagePath('test/fixtures/read_everything.py'),
        join(code.code.python, 'read_everything.py'),
      );
      for (const task of await loadTasks([code.lesson])) {
        const path = join(code.code[language], exerciseFile(task.file, language));
        const rewrite = language === 'python' ? readingInPython : readingInTypeScript;
        await writeFile(path, await rewrite(task, await readFile(path, 'utf8')));
      }
      expect(await complaintsAbout(code, workers)).toEqual([]);
    }),
);

test('a function can use lodash', () =>
  withCode({ session: 1, languages: ['typescript'] }, async (code) => {
    await execa({ cwd: code.code.typescript })`npm install --prefix . lodash@4.17.21`;
    const path = join(code.code.typescript, 'messaging/retry.ts');
    const source = await readFile(path, 'utf8');
    await writeFile(
      path,
      `import _ from 'lodash';\n${source.replace('Math.random()', '_.random(0, 1, true)')}`,
    );
    expect(await complaintsAbout(code, workers)).toEqual([]);
  }));

test.for([
  ['typescript', 'chat/connection.ts', 'this.#socket.send(JSON', 'this.#socket.sendFirst(JSON'],
  ['python', 'chat/connection.py', 'self._socket.send(json', 'self._socket.send_first(json'],
] as const)("what a fake lacks isn't the learner's fault (%s)", async ([language, file, from, to]) => {
  const alteration = { id: 'own-socket', session: 6, language, file, replace: [[from, to]] } as const;
  const only = nameIn('onPing', language);
  const { results } = await verifySolution({
    session: 6,
    languages: [language],
    runtime: 'simulated',
    only,
    alteration,
  });
  expect(results[0]!.outcome).toMatchObject({
    kind: 'not-judged',
    why: expect.stringContaining('in the socket'),
  });
});
