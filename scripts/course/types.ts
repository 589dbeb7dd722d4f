import { mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { sessionFolder } from '../../src/course/lessons/sessions.ts';
import { editorFiles } from '../../src/course/workspace/editor-files.ts';
import { GUIDED } from '../../src/course/workspace/track.ts';
import { writeTree } from '../../src/machine/files/files.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { problemAt } from './problem-at.ts';
import type { Starter } from './starters.ts';

/** An error in a starter, as the type checker of its language prints it. */
interface CodeError {
  path: string;
  /** Starts at 1. */
  line: number;
  message: string;
}

/** Whether mypy is installed, which type-checks the Python starters. */
export async function hasMypy(): Promise<boolean> {
  return !(await execa('mypy', ['--version'], { reject: false })).failed;
}

/** Type-checks starters in a temporary folder: those in TypeScript as a learner's editor does, those in Python strictly. */
export async function checkTypes(starters: readonly Starter[], locate = inSolution): Promise<Problem[]> {
  const root = await mkdtemp(join(tmpdir(), 'dsc-starters-'));
  const folderOf = ({ language, lesson }: Starter) => join(root, language, sessionFolder(lesson.number));
  try {
    for (const starter of starters) await writeTree(folderOf(starter), starter.files);
    const config = (await editorFiles(GUIDED, ['typescript'])).filter(({ path }) => path === 'tsconfig.json');
    await writeTree(root, new Map(config.map(({ path, content }) => [path, content])));
    await symlink(packagePath('node_modules'), join(root, 'node_modules'));
    const typescript = typeErrors('tsc', ['--pretty', 'false'], root);
    const problems: Problem[] = [];
    for (const starter of starters.filter(({ language }) => language === 'python')) {
      const options = [
        '--config-file',
        packagePath('python', 'pyproject.toml'),
        '--cache-dir',
        join(root, 'cache'),
      ];
      const errors = await typeErrors('mypy', [...options, '.'], folderOf(starter));
      problems.push(...errors.map((error) => locate(error, starter)));
    }
    for (const error of await typescript) {
      const starter = starters.find((each) => join(root, error.path).startsWith(`${folderOf(each)}/`))!;
      const path = join(root, error.path).slice(folderOf(starter).length + 1);
      problems.push(locate({ ...error, path }, starter));
    }
    return problems;
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

/** Runs a type checker. @throws Error if it fails without naming an error in the code */
async function typeErrors(command: string, args: readonly string[], cwd: string): Promise<CodeError[]> {
  const { stdout, stderr, failed } = await execa(command, args, {
    cwd,
    preferLocal: true,
    localDir: packagePath(),
    reject: false,
  });
  const found = [...stdout.matchAll(/^(.+?)(?:\((\d+),\d+\)|:(\d+)): error:? (.*)$/gm)];
  if (failed && found.length === 0) throw new Error(`${command} failed:\n${stdout}${stderr}`);
  return found.map(([, path, line, other, message]) => ({
    path: path!,
    line: Number(line ?? other),
    message: message!,
  }));
}

/** Reports an error in a solution with our answer to its extension. */
export function inAnswer({ path, line, message }: CodeError, { lesson, language, files }: Starter): Problem {
  const file = `lessons/${sessionFolder(lesson.number)}/extension/${language}.patch`;
  const text = files.get(path)?.split('\n')[line - 1]?.trim() ?? '';
  return problemAt(file, text, `with this patch, ${path} doesn't type-check: ${message.trim()}`);
}

/** Reports an error in a starter at the line of the solution that it comes from. */
function inSolution({ path, line, message }: CodeError, { lesson, language, files }: Starter): Problem {
  const file = `${language === 'python' ? 'python/' : ''}solutions/${path}`;
  const text = files.get(path)?.split('\n')[line - 1]?.trim() ?? '';
  const where = `in the starter of session ${lesson.number}, this doesn't type-check`;
  return problemAt(file, text, `${where}: ${message.trim()} Correct it here, then npm run derive`);
}
