import { diffLines } from 'diff';
import { execa } from 'execa';
import type { Language } from '../../src/course/lessons/languages.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import type { Mutant, Of } from '../alteration.ts';
import { type LearnersFile, learnersCode } from './learners-code.ts';
import { changeBlocks, changeSteps } from './statements.ts';
import { changeTypeScript } from './stryker.ts';

/**
 * Wrong solutions that nobody chose: every operator, applied to every line that learners write in a session. Python
 * needs the `cosmic-ray` package.
 */
export async function generateMutants(
  session: number,
  languages: readonly Language[],
): Promise<Of<Mutant>[]> {
  const lists = languages.map(async (language) => {
    const files = await learnersCode(session, language);
    const mutants = await Promise.all(files.map((file) => mutantsOf(file, language)));
    return mutants.flat().map((mutant) => ({ ...mutant, session, language }));
  });
  return (await Promise.all(lists)).flat();
}

async function mutantsOf(learners: LearnersFile, language: Language): Promise<Mutant[]> {
  const { file, source, lines } = learners;
  const changed =
    language === 'typescript'
      ? [...(await changeTypeScript(source, lines)), ...changeSteps(source, lines, ';')]
      : [...(await changePython(source)), ...changeSteps(source, lines, 'pass')];
  const described = [...new Set(changed)].map((mutant) => ({
    ...difference(source, mutant),
    source: mutant,
  }));
  return [...described, ...changeBlocks(source, lines)]
    .filter(({ line }) => lines.has(line))
    .map(({ line, mistake, source: mutant }) => ({
      id: `${file}:${line}`,
      mistake,
      file,
      replace: [[source, mutant]],
    }));
}

async function changePython(source: string): Promise<string[]> {
  const script = packagePath('accuracy/generated/cosmic_ray_mutants.py');
  const { stdout } = await execa('python3', [script], { input: source });
  return JSON.parse(stdout) as string[];
}

/** The first line that differs, from 1, and the difference in one line. */
function difference(source: string, mutant: string): { line: number; mistake: string } {
  const parts = diffLines(source, mutant);
  const first = parts.findIndex(({ added, removed }) => added || removed);
  const line = 1 + parts.slice(0, first).reduce((sum, { count }) => sum + count, 0);
  const textOf = (kind: 'added' | 'removed') => {
    const changed = parts.filter((part) => part[kind]).map(({ value }) => value);
    return changed
      .join('')
      .trim()
      .replace(/\s*\n\s*/g, ' ');
  };
  const [before, after] = [textOf('removed'), textOf('added')];
  if (before !== after) return { line, mistake: `${before} → ${after}` };
  return { line, mistake: `${before} → one step ${parts[first]!.removed ? 'later' : 'earlier'}` };
}
