import { solutionOf } from '../../../course/derive/derive-tree.ts';
import { fileOfImport, importsAtTop } from '../../../course/derive/imports.ts';
import type { Sources } from '../../../course/derive/our-versions.ts';
import { packagePath } from '../../../machine/package-root.ts';
import { buildLibrary, type Program } from '../../../simulator/node/program.ts';
import type { FunctionPrograms, Setup } from '../../pool/jobs.ts';
import { inMainThread } from '../../pool/main-thread.ts';

/** Solutions by session. They can be reused, because they never change. */
const references = new Map<number, Promise<Reference>>();

interface Reference {
  program: Program;
  modules: string[];
}

/**
 * Bundles the learner's TypeScript functions, and those of the course's solution, for workers to call.
 * @returns `own` is undefined if no node runs TypeScript
 */
export async function prepareFunctions({ lesson, languages, code, texts }: Setup): Promise<FunctionPrograms> {
  const { program, modules } = await references.getOrInsertComputed(lesson.number, buildReference);
  if (!languages.includes('typescript')) return { own: undefined, reference: program };
  const present = modules.filter((name) => texts.typescript.has(`${name}.ts`));
  const own = await buildLibrary(code.typescript, present, texts.typescript);
  return { own, reference: program, modules: present };
}

/** For a worker: bundles the learner's TypeScript functions again, with the text of some files replaced. */
export async function rebuild({ code, texts, functions }: Setup, changed: Sources): Promise<Program> {
  const all = new Map([...texts.typescript, ...changed]);
  const program = await inMainThread('buildLibrary')(code.typescript, functions!.modules!, all);
  // Under the same name, its source map would replace that of the learner's own functions.
  return { ...program, file: 'changed-library.js' };
}

async function buildReference(session: number): Promise<Reference> {
  const tree = await solutionOf('typescript', session);
  const modules = [...tree.keys()]
    .flatMap((path) => /^(.+\/.+(?<!\/main))\.ts$/.exec(path)?.[1] ?? [])
    .filter((name) => !needsPackage(`${name}.ts`, tree));
  // `solutions` has the same files as `tree`, but as they are at the end of the course.
  return { program: await buildLibrary(packagePath('solutions'), modules, tree), modules };
}

/**
 * Whether a module imports a package, directly or through other modules. Such modules handle real sockets, so dsc never
 * calls their functions, and bundling them would only delay the verdict.
 */
function needsPackage(path: string, tree: ReadonlyMap<string, string>): boolean {
  return importsAtTop(tree.get(path)!, 'typescript')
    .filter(({ isTypeOnly, module }) => !isTypeOnly && !module.startsWith('node:'))
    .some(
      (each) => !each.module.startsWith('.') || needsPackage(fileOfImport(each, path, 'typescript'), tree),
    );
}
