import type { Language } from '../../course/lessons/languages.ts';
import { bundledLessons } from '../../course/lessons/lesson-modules.ts';
import { packagePath } from '../../machine/package-root.ts';
import type { NodeProgram } from '../../verify/pool/jobs.ts';
import { mount } from '../node/files.ts';
import { packages } from './link.ts';

/** The part of dsc's package that one session needs. `book/site/judge-files.ts` makes it. Paths begin at the package's root. */
export interface Pack {
  modules: Record<string, unknown>;
  texts: Record<string, string>;
  /** See `packages`. */
  packages: Record<string, string>;
  launches: Record<Language, Omit<NodeProgram, 'program'>>;
}

/** Downloads a session, so that dsc finds its lesson, checks, hints, and solutions in their usual places. */
export async function loadPack(session: number): Promise<Pack> {
  const pack: Pack = (await import(new URL(`session-${session}.js`, location.href).href)).default;
  mount(packagePath(), Object.entries(pack.texts));
  for (const [path, module] of Object.entries(pack.modules)) bundledLessons.set(path, async () => module);
  for (const [name, code] of Object.entries(pack.packages)) packages.set(name, code);
  return pack;
}
