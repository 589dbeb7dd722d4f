// A clone brings its own Node. Like bin/dsc.js, this file must parse on Node 12.20 and later.
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
const readJson = (file) => JSON.parse(readFileSync(file, 'utf8'));
const LIST = here('../scripts/own-node/package.json');

/** Whether this is a clone in which `npm ci` hasn't run. */
export const lacksPackages = existsSync(LIST) && !existsSync(here('../node_modules'));

/** @param version as Node prints it: `v26.1.0` */
export const isNewEnough = (version) => Number.parseInt(version.slice(1), 10) >= 26;

/**
 * Finds the package from scripts/own-node that npm has installed for this machine. `node_modules/.bin/node` won't do,
 * because most versions of npm delete that link along with the other platforms' packages.
 * @returns the program's path; undefined if it's missing, too old (between `git pull` and `npm ci`), or doesn't start
 * (with another C library)
 */
export function ownNode() {
  if (!existsSync(LIST)) return undefined;
  for (const name of Object.keys(readJson(LIST).optionalDependencies)) {
    const manifest = here(`../node_modules/${name}/package.json`);
    if (!existsSync(manifest)) continue;
    const program = here(`../node_modules/${name}/${readJson(manifest).bin.node}`);
    const { status, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
    if (status === 0 && isNewEnough(stdout)) return program;
  }
  return undefined;
}

/** Runs another Node in this one's place: it gets our signals, and we exit with its code. */
export function continueIn(node, words) {
  const child = spawn(node, words, { stdio: 'inherit' });
  // `kill` signals only this process, but Ctrl-C signals both. dsc counts two simultaneous signals as one.
  // On Windows, passing a signal on would kill dsc before it has cleaned up.
  const passOn = (name) => process.platform !== 'win32' && child.kill(name);
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => passOn(name));
  child.on('exit', (code) => (process.exitCode = code === null ? 130 : code));
  child.on('error', (error) => refuse(`dsc couldn't start Node.js: ${error.message}`));
}

/** Says which Node to install, because this one is too old, and there's no other. */
export function refuseOldNode() {
  refuse(`dsc needs Node.js 26 or newer; this is ${process.version}. Get it from nodejs.org.`);
  if (existsSync(LIST)) refuse("Or run npm ci in dsc's clone, which installs one on most machines.");
}

/** Prints a line, and sets the exit code for a problem with this machine. */
export function refuse(message) {
  console.error(message);
  process.exitCode = 3;
}
