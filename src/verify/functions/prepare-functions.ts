import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { deriveTree } from '../../course/derive/derive-tree.ts';
import type { Sources } from '../../course/derive/our-versions.ts';
import { packagePath } from '../../machine/package-root.ts';
import { buildLibrary, type Program } from '../../simulator/node/program.ts';
import type { FunctionPrograms, Setup } from '../pool/jobs.ts';
import type { Code } from '../pool/prepare.ts';

/** Solutions by session. They can be reused, because they never change. */
const references = new Map<number, Promise<Reference>>();

interface Reference {
  program: Program;
  modules: string[];
}

/** Reads what workers need to call the learner's functions, and those of the course's own solution. */
export async function prepareFunctions({ lesson, languages, code }: Code): Promise<FunctionPrograms> {
  const building = references.get(lesson.number) ?? buildReference(lesson.number);
  references.set(lesson.number, building);
  const { program, modules } = await building;
  if (!languages.includes('typescript')) return { own: undefined, reference: program };
  const folder = code.typescript;
  const present = modules.filter((name) => existsSync(join(folder, `${name}.ts`)));
  return { own: await buildLibrary(folder, present), reference: program, modules: present };
}

/** The learner's functions in TypeScript, with other texts in place of some files. */
export async function rebuild({ code, functions }: Setup, changed: Sources): Promise<Program> {
  const folder = realpathSync(code.typescript);
  const read = (path: string) => changed.get(nameIn(folder, path)) ?? readFileSync(path, 'utf8');
  // Under the same name, its source map would replace that of the learner's own functions.
  return { ...(await buildLibrary(folder, functions!.modules!, read)), file: 'changed-library.js' };
}

const nameIn = (folder: string, path: string) => relative(folder, path).replaceAll(sep, '/');

async function buildReference(session: number): Promise<Reference> {
  const tree = await deriveTree('typescript', { session, kind: 'snapshot' });
  const modules = [...tree.keys()]
    .flatMap((path) => /^(.+\/.+(?<!\/main))\.ts$/.exec(path)?.[1] ?? [])
    .filter((name) => !needsPackage(`${name}.ts`, tree));
  // This folder has the same files, but as they are at the end of the course.
  const folder = packagePath('solutions');
  const read = (path: string) => tree.get(nameIn(folder, path)) ?? '';
  return { program: await buildLibrary(folder, modules, read), modules };
}

/** Matches any import except those of types and of Node's own modules. */
const IMPORT = /^import (?!type )[^;]*from '(?!node:)(.+)';$/gm;

/**
 * Whether a module imports a package, directly or through other modules. Such modules handle real sockets, so dsc never
 * calls their functions, and bundling them would only delay the verdict.
 */
function needsPackage(path: string, tree: ReadonlyMap<string, string>): boolean {
  return [...tree.get(path)!.matchAll(IMPORT)].some(
    ([, name]) => !name!.startsWith('.') || needsPackage(posix.join(path, '..', name!), tree),
  );
}
