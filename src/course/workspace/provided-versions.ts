/** Tells whether the learner has changed a file that dsc provides, such as a Dockerfile. */
import { existsSync, readFileSync } from 'node:fs';
import { packagePath } from '../../machine/package-root.ts';
import type { AnyLanguage } from '../lessons/languages.ts';
import { emptyProgram } from './program-templates.ts';
import { FIRST_FILES } from './programs.ts';

/**
 * Every version of a file that code begins with, on any track, as `essenceOf` returns it. If some code begins without
 * that file, one version is empty.
 */
export function providedVersions(name: string): string[] {
  const languages = Object.keys(FIRST_FILES) as AnyLanguage[];
  const fromScratch = languages.map((language) => emptyProgram('messaging', language)[name] ?? '');
  const guidedFiles = [packagePath('solutions', name), packagePath('python/solutions', name)];
  const guided = guidedFiles.map((file) => (existsSync(file) ? readFileSync(file, 'utf8') : ''));
  return [...fromScratch, ...guided].map(essenceOf);
}

/**
 * Comments, formatters, and line endings don't count as changes. Neither does a base image's version, because a
 * program keeps the Dockerfile that it got from an earlier dsc.
 */
export function essenceOf(text: string): string {
  return text
    .replace(/^[ \t]*#(?![ \t]*syntax=).*/gm, '')
    .replace(/^(FROM |ARG \w+_IMAGE=).*/gm, (line) => line.replace(/[\d.]/g, ''))
    .replace(/\s/g, '');
}

/** Whether this text differs from every version of the file that dsc provides. */
export function isChanged(name: string, text: string): boolean {
  return !providedVersions(name).includes(essenceOf(text));
}
