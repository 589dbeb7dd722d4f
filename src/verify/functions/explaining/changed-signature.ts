/** Notices when dsc has called a function with arguments that it doesn't expect, so that its failure proves nothing. */
import { solutionOf } from '../../../course/derive/derive-tree.ts';
import { nameIn } from '../../../course/derive/our-versions.ts';
import type { Language } from '../../../course/lessons/languages.ts';
import type { Parameter } from '../../../course/source/declaration.ts';
import { readOutline, scopesOf } from '../../../course/source/outline.ts';
import type { Setup } from '../../pool/jobs.ts';
import { NotCallable, portable, type TestCase } from '../test-case.ts';

const CONSTRUCTORS = ['constructor', '__init__'];

/** @throws NotCallable if the test case calls a function, or creates a class, whose parameters differ from ours */
export async function requireSignatures(
  testCase: TestCase,
  language: Language,
  { lesson, texts }: Setup,
): Promise<void> {
  const called = new Set<string>();
  JSON.stringify(portable(testCase), (key, value) => {
    if ((key === 'name' || key === 'class') && typeof value === 'string')
      called.add(nameIn(value.split('#').at(-1)!, language));
    return value;
  });
  const candidates = [...(await solutionOf(language, lesson.number))].flatMap(([file, ourText]) => {
    const theirText = texts[language].get(file) ?? ourText;
    if (theirText === ourText) return [];
    const theirs = functionsIn(theirText, language);
    const ours = [...functionsIn(ourText, language)].filter(([, { calledAs }]) => called.has(calledAs));
    return ours.map(([key, our]) => ({ ...our, theirs: theirs.get(key)?.parameters ?? our.parameters }));
  });
  for (const namesakes of Map.groupBy(candidates, ({ calledAs }) => calledAs).values()) {
    // Two classes can have a method of this name, as the broker and the queue do.
    const ofCreated = namesakes.filter(({ owner }) => called.has(owner));
    for (const { theirs, parameters, signature } of ofCreated.length > 0 ? ofCreated : namesakes)
      if (!fits(theirs, parameters)) throw new NotCallable(`the signature ${signature} has changed`);
  }
}

/** A file's functions and methods, by their class and their name. */
function functionsIn(text: string, language: Language) {
  const entries = scopesOf(readOutline(text, language)).flatMap(({ owner, declarations }) =>
    declarations
      .filter(({ kind }) => kind === 'function')
      .map((each) => {
        const calledAs = owner && CONSTRUCTORS.includes(each.name) ? owner.name : each.name;
        return [`${owner?.name}.${each.name}`, { ...each, calledAs, owner: owner?.name ?? '' }] as const;
      }),
  );
  return new Map(entries);
}

/** Another name can mean another value, as `attempts` for `failures` does. An underscore only marks it as unused. */
function fits(theirs: readonly Parameter[], ours: readonly Parameter[]): boolean {
  const isKept = (our: Parameter, index: number) => {
    const [name, theirName] = [our, theirs[index]].map((each) => each?.name.replace(/^_/, ''));
    return theirName !== undefined && (name === '' || theirName === '' || name === theirName);
  };
  return ours.every(isKept) && theirs.slice(ours.length).every(({ isOptional }) => isOptional);
}
