/** Many texts quote a solution's code, and stop working when that code is edited. */

import { relative } from 'node:path';
import { alter, byFile, mutantsOf, variantsOf } from '../../accuracy/alteration.ts';
import { EQUIVALENT } from '../../accuracy/generated/equivalent.ts';
import { REFUSE, WRONG_FIXES } from '../../accuracy/on-call/wrong-fixes.ts';
import { solutionOf } from '../../src/course/derive/derive-tree.ts';
import { deploymentWith, EditMismatch, fixedDeployment } from '../../src/course/incidents/deployment.ts';
import {
  incidentIds,
  incidentModule,
  type LoadedIncident,
  loadIncident,
} from '../../src/course/incidents/incidents.ts';
import { LANGUAGES, type Language } from '../../src/course/lessons/languages.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { availableSessions } from '../../src/course/lessons/sessions.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { withSlashes } from '../../src/machine/system.ts';
import { bugOf, readFailure, SESSION } from '../readme/failure.ts';
import { problemWith } from './mutants.ts';
import { problemAt } from './problem-at.ts';

/** Mutants, variants, incidents, wrong fixes, excuses for generated mutants, and the README's bug must fit the code. */
export async function checkQuotes(): Promise<Problem[]> {
  const problems = [...(await checkExcuses()), ...(await checkReadme())];
  for (const session of await availableSessions()) problems.push(...(await checkAlterations(session)));
  for (const id of await incidentIds()) {
    for (const language of LANGUAGES)
      problems.push(...(await checkIncident(await loadIncident(id), language)));
  }
  return problems;
}

async function checkAlterations(session: number): Promise<Problem[]> {
  const problems: Problem[] = [];
  const lists = { mutants: await mutantsOf(session), variants: await variantsOf(session) };
  for (const [folder, alterations] of Object.entries(lists)) {
    for (const alteration of alterations) {
      const code = await solutionOf(alteration.language, session);
      for (const part of byFile(alteration)) {
        try {
          alter(part, code.get(part.file) ?? '');
        } catch (error) {
          const field = part.file === alteration.file ? 'replace' : 'elsewhere';
          problems.push(problemWith(alteration, folder, `${inOneLine(error)}: correct "${field}" here`));
        }
      }
    }
  }
  return problems;
}

async function checkIncident(incident: LoadedIncident, language: Language): Promise<Problem[]> {
  const { id, changes } = incident;
  try {
    await deploymentWith(changes, incident, language);
    await fixedDeployment(incident, language);
  } catch (error) {
    // The wrong fixes build on these edits, so they can't be checked yet.
    return [mismatchIn(withSlashes(relative(packagePath(), incidentModule(incident))), error)];
  }
  const problems: Problem[] = [];
  for (const fix of [REFUSE, ...Object.values(WRONG_FIXES[id] ?? {})]) {
    try {
      await deploymentWith([...changes, fix], incident, language);
    } catch (error) {
      problems.push(mismatchIn('accuracy/on-call/wrong-fixes.ts', error));
    }
  }
  return problems;
}

/** @throws the error, unless it's an `EditMismatch` */
function mismatchIn(file: string, error: unknown): Problem {
  if (!(error instanceof EditMismatch)) throw error;
  const [path, text] = error.edit;
  const [firstLine = ''] = text.trim().split('\n');
  // Both languages can quote the same words, but each edit names its own file first.
  return problemAt(file, firstLine, `${inOneLine(error)}: correct this edit`, `'${path}'`);
}

async function checkExcuses(): Promise<Problem[]> {
  const sessions = await availableSessions();
  const solutions = await Promise.all(
    sessions.flatMap((session) => LANGUAGES.map((language) => solutionOf(language, session))),
  );
  return EQUIVALENT.flatMap(({ file, change }) => {
    const [quoted = ''] = change.split(' → ');
    if (solutions.some((code) => hasLines(code.get(file) ?? '', quoted))) return [];
    const message = `${file} doesn't have "${quoted}": correct this excuse, with npm run accuracy -- mutants --generate`;
    return problemAt('accuracy/generated/equivalent.ts', change, message);
  });
}

/** @param joined whole lines, without their indentation, and joined by spaces */
function hasLines(source: string, joined: string): boolean {
  const lines = source.split(/\s*\n\s*/);
  return lines.some((_, from) => {
    let text = '';
    for (const line of lines.slice(from)) if (text.length < joined.length) text += `${line} `;
    return text.trimEnd() === joined;
  });
}

async function checkReadme(): Promise<Problem[]> {
  const bug = bugOf(await readFailure());
  const code = await solutionOf('typescript', SESSION);
  try {
    alter(bug, code.get(bug.file) ?? '');
    return [];
  } catch (error) {
    return [problemAt('README.md', '```diff', `${inOneLine(error)}: correct the diff`)];
  }
}

function inOneLine(error: unknown): string {
  return (error as Error).message.replaceAll('\n', '\\n');
}
