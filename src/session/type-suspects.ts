/** Chooses the code in which a type error might explain a result. */

import { join } from 'node:path';
import { solutionOf } from '../course/derive/derive-tree.ts';
import { findDefinition } from '../course/derive/our-versions.ts';
import { exerciseFile } from '../course/lessons/languages.ts';
import type { Span } from '../course/source/declaration.ts';
import { lineAt, readOutline, scopesOf } from '../course/source/outline.ts';
import { wordsOf } from '../course/source/words.ts';
import { ownFiles, writtenFiles } from '../course/workspace/plumbing.ts';
import { programKind } from '../course/workspace/programs.ts';
import { readText } from '../machine/files/files.ts';
import { loadFunctions } from '../verify/functions/load-functions.ts';
import { sameName } from '../verify/functions/names.ts';
import { loadProjectStages } from '../verify/load-checks.ts';
import { blameOf } from '../verify/outcome.ts';
import type { CheckResult } from '../verify/result.ts';
import type { SessionTarget } from './session-target.ts';

/** An inclusive range of lines in a file. */
interface Lines {
  file: string;
  first: number;
  last: number;
}

export interface Suspects {
  /** The files to compile. The compiler follows their imports. */
  roots: string[];
  /** The likeliest come first. */
  lines: Lines[];
}

/** A function or another declaration in the learner's code. */
interface Part extends Span {
  name: string;
  file: string;
  /** The whole file's text. */
  source: string;
}

const NONE: Suspects = { roots: [], lines: [] };

export async function suspectsFor(check: CheckResult, target: SessionTarget): Promise<Suspects> {
  if (check.stage?.program === 'extension') return suspectChanges(target);
  if (target.track.hasExercises) return suspectFunctions(check, target);
  return programKind(target.workspace, target.lesson) === 'project' ? suspectFiles(check, target) : NONE;
}

/** All files that differ from our solution. */
async function suspectChanges({ lesson, code }: SessionTarget): Promise<Suspects> {
  const solution = await solutionOf('typescript', lesson.number);
  const roots: string[] = [];
  for (const file of writtenFiles(code.typescript, 'typescript')) {
    const isOfSystem = file.startsWith(`${lesson.system}/`);
    if (isOfSystem && (await readText(join(code.typescript, file))) !== solution.get(file)) roots.push(file);
  }
  return { roots, lines: roots.map((file) => ({ file, first: 1, last: Infinity })) };
}

/** The learner's files that this stage runs. If a node crashed in one of them, that one comes first. */
async function suspectFiles(
  { id, outcome }: CheckResult,
  { lesson, code }: SessionTarget,
): Promise<Suspects> {
  const project = lesson.project!;
  const { services, stage } = (await loadProjectStages(lesson.number)).find((each) => each.id === id)!;
  const isUsed = (name: string) => {
    const use = project.onlyFor?.[name];
    if (!use) return true;
    return 'service' in use
      ? services.includes(use.service)
      : use.session === (stage?.fromSession ?? lesson.number);
  };
  const crash = outcome.kind === 'broken' ? outcome.error?.place : undefined;
  const hasCrashed = (file: string) => crash?.startsWith(`${join(code.typescript, file)}:`);
  const pathOf = (name: string) => exerciseFile(name, 'typescript');
  const unused = project.files.filter((name) => !isUsed(name)).map(pathOf);
  const own = await ownFiles(code.typescript, project, 'typescript');
  const files = [...own.filter(hasCrashed), ...own.filter((file) => !unused.includes(file))];
  return {
    roots: project.files.map(pathOf).filter((file) => files.includes(file)),
    lines: files.map((file) => ({ file, first: 1, last: Infinity })),
  };
}

/**
 * The function that's to blame, or that couldn't be judged, and then its helpers. If there's no such function, all that
 * the learner has written.
 */
async function suspectFunctions({ id, outcome }: CheckResult, target: SessionTarget): Promise<Suspects> {
  const { lesson, code } = target;
  const blame = blameOf(outcome);
  // The mistake is in provided code, or in a mixed cluster's Python.
  if (blame && (!blame.culprit || !blame.place.startsWith(code.typescript))) return NONE;
  const all = await loadFunctions(lesson.number, 'typescript');
  const named = all.find((each) => sameName(each.id, blame?.culprit?.id ?? id));
  const parts = new Set<Part>();
  for (const each of named ? [named] : all) {
    const file = exerciseFile(each.file, 'typescript');
    const source = (await readText(join(code.typescript, file))) ?? '';
    const definition = findDefinition(source, each.id, 'typescript');
    if (definition) parts.add({ ...definition, file, source });
  }
  const roots = [...new Set([...parts].map(({ file }) => file))];
  const helpers = await addedParts(target);
  // The loop also visits the helpers that it adds.
  for (const { source, from, to } of parts) {
    const words = wordsOf(source.slice(from, to), 'typescript');
    for (const helper of helpers) if (words.includes(helper.name.replace('#', ''))) parts.add(helper);
  }
  return { roots, lines: [...parts].map(linesOf) };
}

/** The declarations that the learner has added, to our files or in new ones. */
async function addedParts({ lesson, code }: SessionTarget): Promise<Part[]> {
  const solution = await solutionOf('typescript', lesson.number);
  const declarationsIn = (source: string) =>
    scopesOf(readOutline(source, 'typescript')).flatMap(({ declarations }) => declarations);
  const parts: Part[] = [];
  for (const file of writtenFiles(code.typescript, 'typescript')) {
    const source = (await readText(join(code.typescript, file))) ?? '';
    const ours = solution.get(file) ?? '';
    if (source === ours) continue;
    const provided = new Set(declarationsIn(ours).map(({ name }) => name));
    const added = declarationsIn(source).filter(({ name }) => !provided.has(name));
    parts.push(...added.map((declaration) => ({ ...declaration, file, source })));
  }
  return parts;
}

function linesOf({ file, source, from, to }: Part): Lines {
  return { file, first: lineAt(source, from), last: lineAt(source, to) };
}
