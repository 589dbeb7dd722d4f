import { execFile } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { compileCache } from '../../machine/files/cache-folder.ts';
import { searchPaths } from '../../machine/system.ts';

/** Only code that hangs while it loads takes this long, ms. The simulation finds out where. */
const WITHIN_MS = 30_000;

/**
 * The ReferenceErrors that no setting, and nothing in `main.ts`, could prevent. If any module has a top-level `await`,
 * Node can report the first kind as a doubt about the module format.
 */
const ALWAYS = /^(require|module|exports|__dirname|__filename) |before initialization|intended module format/;

/**
 * Runs before the learner's modules. They run without their settings, and can't write files or start processes, so most
 * of their errors mean nothing. Some ReferenceErrors do: `require`, `__dirname`, or modules that import each other.
 */
const BEFORE = `
  import { Server, Socket } from 'node:net';
  const { exit } = process;
  const enough = () => exit(0);
  process.exit = Server.prototype.listen = Socket.prototype.connect = enough;
  process.on('uncaughtExceptionMonitor', (error) => (error instanceof ReferenceError && ${ALWAYS}.test(error.message)) || enough());`;

const moduleOf = (code: string) => `data:text/javascript,${encodeURIComponent(code)}`;

/**
 * Asks the real Node whether it can load a program. Node reads and links all modules before it runs the first one, and
 * this stops it before it gets to `main.ts`, so no node starts.
 * @param folder the learner's code in TypeScript
 * @param signal stops Node, and then the result means nothing
 * @param main the file that the program starts with
 * @returns what Node prints; undefined if it has no objection
 */
export function whyNodeCannotLoad(
  folder: string,
  system: string,
  signal?: AbortSignal,
  main = 'main.ts',
): Promise<string | undefined> {
  const ofSystem =
    main === 'main.ts' && existsSync(join(folder, system, 'main.ts')) ? [`./${system}/main.ts`] : [];
  const modules = [moduleOf(BEFORE), ...ofSystem, moduleOf('process.exit(0)'), `./${main}`];
  const script = modules.map((name) => `import ${JSON.stringify(name)};`).join('\n');
  const cache = compileCache();
  const limits = [
    '--permission',
    '--allow-fs-read=*',
    ...(cache ? [`--allow-fs-write=${join(cache, '*')}`] : []),
  ];
  const args = [...limits, '--input-type=module', '--eval', script];
  const env = { ...searchPaths(), NODE_COMPILE_CACHE: cache, NODE_OPTIONS: '--no-warnings' };
  const options = { cwd: realpathSync(folder), env, timeout: WITHIN_MS, signal, windowsHide: true };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, args, options, (error, _stdout, stderr) => {
      // What these limits forbid says nothing about the code.
      const isRefused = stderr.includes('ERR_ACCESS_DENIED');
      resolve(error?.code === 1 && stderr !== '' && !isRefused ? stderr : undefined);
    });
    child.stdin?.end();
  });
}
