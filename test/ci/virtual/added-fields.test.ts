/** A learner can add a field to any of our records. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { withCode } from '../../../accuracy/solution.ts';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import type { Sources } from '../../../src/course/derive/our-versions.ts';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { availableSessions } from '../../../src/course/lessons/sessions.ts';
import { readOutline } from '../../../src/course/source/outline.ts';
import { parseTypeScript } from '../../../src/course/source/typescript-tree.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { repeats } from '../../support/repeats.ts';
import { complaintsAbout } from '../../support/virtual-time.ts';

const workers = new Workers(1);
afterAll(() => workers.close());

/** Adds a field to every object literal that has the fields of one of the program's types. */
function addInTypeScript(sources: Sources): Sources {
  const types = [...sources.values()].flatMap((text) => readOutline(text, 'typescript').declarations);
  const isRecord = (keys: string[]) =>
    types.some(({ members }) => {
      const required = members.filter(({ name, signature }) => !signature.startsWith(`${name}?`));
      const hasOnlyMembers = keys.every((key) => members.some(({ name }) => name === key));
      return keys.length > 0 && hasOnlyMembers && required.every(({ name }) => keys.includes(name));
    });
  const add = (text: string) => {
    const starts: number[] = [];
    parseTypeScript(text)
      .cursor()
      .iterate(({ name, node }) => {
        if (name !== 'ObjectExpression') return;
        const names = node
          .getChildren('Property')
          .flatMap((each) => each.getChild('PropertyDefinition') ?? []);
        if (isRecord(names.map(({ from, to }) => text.slice(from, to)))) starts.push(node.from + 1);
      });
    return starts.reduceRight((code, at) => `${code.slice(0, at)} mine: 7,${code.slice(at)}`, text);
  };
  return new Map([...sources].map(([path, text]) => [path, add(text)]));
}

/** Adds a field to every dataclass. */
function addInPython(sources: Sources): Sources {
  const field = '    mine: int = __import__("dataclasses").field(default=7, kw_only=True)\n';
  const head = /^@dataclass.*\nclass .*:\n/gm;
  return new Map([...sources].map(([path, text]) => [path, text.replace(head, `$&${field}`)]));
}

const sessions = await availableSessions();

test.for(repeats(LANGUAGES.flatMap((language) => sessions.map((session) => ({ session, language })))))(
  'in session $session in $language, all functions pass with another field in each record',
  ({ session, language }) =>
    withCode({ session, languages: [language] }, async (code) => {
      const files = [...(await solutionOf(language, session))].filter(([path]) => /\.(ts|py)$/.test(path));
      const changed = (language === 'python' ? addInPython : addInTypeScript)(new Map(files));
      expect([...changed]).not.toEqual(files);
      for (const [path, text] of changed) await writeFile(join(code.code[language], path), text);
      expect(await complaintsAbout(code, workers)).toEqual([]);
    }),
);
