/** The files of a package that a course folder takes for dsc. It prints its version, its folder, and its arguments. */
export function smallDsc(version: string): Record<string, string> {
  return {
    'package.json': JSON.stringify({ name: 'dsc', version, type: 'module', bin: { dsc: 'bin/dsc.js' } }),
    'bin/run-dsc.js': '',
    'bin/dsc.js': `#!/usr/bin/env node
import { dirname } from 'node:path';
console.log('${version} in ' + dirname(import.meta.dirname) + ':', ...process.argv.slice(2));`,
  };
}
