/** The programs that dsc consists of. `npm run build` writes a file for each one into `BUNDLE_FOLDER`. */
import { isBundled, packagePath } from '../package-root.ts';

export const BUNDLE_FOLDER = 'dist/bundle';

/** The script with the large programs and the small packages. Every command reads all of it, so it's kept small. */
export const OWN_SCRIPT = 'dsc';

/** The script with the checks and the other modules in `lessons/`. */
export const LESSONS_SCRIPT = 'lessons';

/** The name under which the lessons get `src/verify/authoring.ts` from `OWN_SCRIPT`. */
export const AUTHORING = 'dsc-authoring';

/** Each of these has a script of its own. */
export const LARGE_PACKAGES = [
  'chokidar',
  'dockerode',
  'execa',
  'fast-check',
  'inquirer',
  'marked',
  'protobufjs',
  'undici',
  'yaml',
];

/** Each is read when it's first needed. */
export const SCRIPTS = [OWN_SCRIPT, LESSONS_SCRIPT, ...LARGE_PACKAGES];

/** The dependencies that the bundle needs as folders: esbuild has a native program, and course folders get the others. */
export const UNBUNDLED_PACKAGES = ['esbuild', 'ws', '@types/node', '@types/ws'];

/** These are compiled into `OWN_SCRIPT`, which isn't a module, so they can't use top-level `await`. */
export const LARGE_PROGRAMS = {
  cli: 'src/cli/main.ts',
  worker: 'src/verify/pool/worker-entry.ts',
  sandbox: 'src/cli/grade/sandbox.ts',
};

/** Their files are self-contained, so that they can run in a container, a debugger, or a learner's node. */
export const SMALL_PROGRAMS = {
  proxy: 'src/stack/proxy/main.ts',
  background: 'src/stack/process/background.ts',
  'build-submission': 'src/grade/sandboxes/build.ts',
  'debugged-call': 'src/verify/functions/calling/debugged-call.ts',
  'sigterm-preload': 'src/machine/processes/sigterm-preload.ts',
  'stuck-preload': 'src/machine/processes/stuck-preload.ts',
};

const PROGRAMS = { ...LARGE_PROGRAMS, ...SMALL_PROGRAMS };

/** A module that's bundled with the chat's code for a page, even when the terminal draws that page's picture. */
export const CHAT_PERSON = { source: 'src/simulator/browser/person.ts', bundled: 'page-person.js' };

/** The absolute path of the module that starts a program. It's bundled if the calling code is. */
export function programFile(name: keyof typeof PROGRAMS): string {
  return isBundled ? packagePath(BUNDLE_FOLDER, `${name}.js`) : packagePath(PROGRAMS[name]);
}

/** The absolute path of one of the `SCRIPTS`. */
export function scriptFile(name: string): string {
  return packagePath(BUNDLE_FOLDER, `${name}.script.js`);
}
