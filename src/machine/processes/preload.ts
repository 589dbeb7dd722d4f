import { delimiter } from 'node:path';
import { pathToFileURL } from 'node:url';
import { programFile } from '../bundle/programs.ts';
import { packagePath } from '../package-root.ts';

/** Makes Node load this program before its own, and Python its counterpart in python/preload. */
export function withPreload(
  program: 'sigterm-preload' | 'stuck-preload',
  { NODE_OPTIONS = '', PYTHONPATH, ...others }: NodeJS.ProcessEnv,
): NodeJS.ProcessEnv {
  return {
    ...others,
    NODE_OPTIONS: `${NODE_OPTIONS} --import=${pathToFileURL(programFile(program))}`.trim(),
    PYTHONPATH: [packagePath('python', 'preload'), PYTHONPATH].filter(Boolean).join(delimiter),
  };
}
