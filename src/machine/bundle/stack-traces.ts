import { existsSync, readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { packagePath } from '../package-root.ts';
import { BUNDLE_FOLDER, SCRIPTS, scriptFile } from './programs.ts';

/** Replaces each place in the bundle with its file, line, and column in the sources. */
export function withSourcePlaces(stackTrace: string): string {
  return SCRIPTS.map(scriptFile).reduce(replacePlacesIn, stackTrace);
}

function replacePlacesIn(stackTrace: string, script: string): string {
  const [start = '', ...rest] = stackTrace.split(`${script}:`);
  if (rest.length === 0 || !existsSync(`${script}.map`)) return stackTrace;
  const map = new SourceMap(JSON.parse(readFileSync(`${script}.map`, 'utf8')));
  const replaced = rest.map((text) => {
    const [place = '', line, column] = /^(\d+):(\d+)/.exec(text) ?? [];
    const origin = map.findOrigin(Number(line), Number(column));
    if (!place || !('fileName' in origin)) return `${script}:${text}`;
    const file = packagePath(BUNDLE_FOLDER, origin.fileName);
    return `${file}:${origin.lineNumber}:${origin.columnNumber}${text.slice(place.length)}`;
  });
  return start + replaced.join('');
}
