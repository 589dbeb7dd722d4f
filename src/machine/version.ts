import { readFileSync } from 'node:fs';
import { packagePath } from './package-root.ts';

/** The version of this dsc. */
export function dscVersion(): string {
  return JSON.parse(readFileSync(packagePath('package.json'), 'utf8')).version;
}

/** @returns a positive number for a later release than this dsc's, and a negative one for an earlier release */
export function compareWithOurs(version: string): number {
  const release = (whole: string): string => whole.split('-')[0]!;
  return release(version).localeCompare(release(dscVersion()), 'en', { numeric: true });
}
