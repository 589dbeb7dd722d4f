/**
 * A plain container, made of namespaces: its first process collects no orphans, its home folder is empty, and its PATH
 * has only what the README asks for. It needs root. CI uses it before any package is installed, so it imports none.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempDisposableSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';

const PROGRAMS = 'node npm npx git sh bash env cat cp rm mkdir sed sleep tar gzip'.split(' ');

/** Of this machine's settings, it gets only what it takes to reach npm's registry. */
const NPM_SETTINGS = ['registry', 'cafile', 'proxy', 'https-proxy', 'noproxy'];
const VARIABLES = /^(\w+_proxy|NODE_EXTRA_CA_CERTS|SSL_CERT_\w+)$/i;

export interface BareMachine extends Disposable {
  /** The program and the arguments that run a shell's command there, in the caller's folder. */
  enter(command: string, variables?: Record<string, string>): [program: string, words: string[]];
}

/**
 * Disposing of it ends all of its processes.
 * @param firstOnPath where to look for its programs before this machine's PATH
 */
export async function startBareMachine(firstOnPath: readonly string[] = []): Promise<BareMachine> {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'dsc-bare-'));
  const [HOME, PATH] = ['home', 'bin'].map((name) => join(folder.path, name));
  for (const each of [HOME, PATH]) mkdirSync(each);
  const places = [...firstOnPath, ...process.env.PATH.split(delimiter)];
  for (const name of PROGRAMS)
    symlinkSync(places.map((place) => join(place, name)).find(existsSync), join(PATH, name));

  // `cat` ends with its input, so it can't outlive us.
  const holder = spawn('unshare', [
    '--pid',
    '--mount-proc',
    '--kill-child',
    'sh',
    '-c',
    'echo ready; exec cat',
  ]);
  await once(holder.stdout, 'data');
  const namespaces = [`--pid=/proc/${holder.pid}/ns/pid_for_children`, `--mount=/proc/${holder.pid}/ns/mnt`];
  // This machine might have an engine.
  const own = {
    ...registryVariables(),
    ...(process.env.CI && { CI: 'true' }),
    HOME,
    PATH,
    DOCKER_HOST: `unix://${folder.path}/missing.sock`,
  };
  return {
    enter(command, variables) {
      const pairs = Object.entries({ ...own, ...variables }).map((pair) => pair.join('='));
      return ['nsenter', [...namespaces, '--wd=.', 'env', '-i', ...pairs, 'sh', '-ec', command]];
    },
    [Symbol.dispose]() {
      holder.kill('SIGKILL');
      folder.remove();
    },
  };
}

/** The variables that lead another machine's npm to this one's registry. */
export function registryVariables(): Record<string, string> {
  const settings = JSON.parse(execFileSync('npm', ['config', 'list', '--json'], { encoding: 'utf8' }));
  const names = NPM_SETTINGS.filter((name) => settings[name]);
  return Object.fromEntries([
    ...names.map((name) => [`npm_config_${name}`, String(settings[name])]),
    ...Object.entries(process.env).filter(([name]) => VARIABLES.test(name)),
  ]);
}
