/** Recognizes the commands that prepare an image, which must never run on the learner's own machine. */
import { posix } from 'node:path';
import type { Command } from './commands.ts';

export type Manifest = 'package.json' | 'requirements.txt';

export type Purpose =
  /** Changes the operating system, or only prints something. */
  | { kind: 'system' }
  /** Installs what a list names. `list` is that file's absolute path in the image. */
  | { kind: 'listed-packages'; manifest: Manifest; list: string; needsLockfile: boolean; omitsDev: boolean }
  /** Installs packages that the manifest doesn't have to name. */
  | { kind: 'other-packages'; manifest: Manifest }
  | { kind: 'unknown' };

const SYSTEM_PROGRAM =
  /^(apt|apt-get|apk|dnf|yum|dpkg|(user|group)(add|mod)|add(user|group)|chown|chgrp|corepack|ldconfig|update-ca-certificates|virtualenv|true|echo|ls|pwd|cat)$/;
const SYSTEM_COMMAND =
  /^((npm|yarn|pnpm) (cache|config|prune)|(pip|uv) (cache|config|list|freeze|check|venv)|venv|chmod -R|(\.|source) \S*activate|\S+ --version$)/;
const FILE_PROGRAM = /^(rm|mkdir|chmod|ln|touch)$/;

/** These install packages themselves, so it makes no difference to a program whether they're there. */
const INSTALLER = /^(pip|setuptools|wheel|uv|npm|yarn|pnpm)($|[@=<>~])/;

/** The options of npm and pip whose value is the next word. */
const TAKES_VALUE =
  /^(-[cfirtw]|--(requirement|constraint|prefix|target|root|python|(extra-)?index-url|find-links|trusted-host|wheel-dir|cache(-dir)?|timeout|retries|(only|no)-binary|omit|include|only|registry|loglevel))$/;

/** @param isCodePath whether an absolute path is among the stage's code */
export function purposeOf(command: Command, isCodePath: (path: string) => boolean): Purpose {
  const words = withoutLauncher(command.words);
  const [program = '', ...args] = words;
  const line = words.join(' ');
  const isCode = (path: string) => !path.startsWith('~') && isCodePath(posix.resolve(command.workdir, path));
  if (command.outputs.some(isCode)) return { kind: 'unknown' };

  if (/^(npm (ci|i|install|add)|(yarn|pnpm) (i|install|add))( |$)|^yarn( -|$)/.test(line))
    return nodePackages(command, line, operandsOf(args).slice(1));
  if (/^pip (install|wheel) /.test(line)) return pythonPackages(command, args.slice(1));
  if (/^(uv (sync|add)|(poetry|pipenv|conda) (install|sync))/.test(line))
    return { kind: 'other-packages', manifest: 'requirements.txt' };
  // The Dockerfiles that dsc provides start the installer only if the image lacks a package.
  if (/^node (install-requirements\.ts$|-e .*\bnpm install\b)/.test(line))
    return nodePackages(command, line, []);
  if (/^python\S* install_requirements\.py$/.test(line))
    return pythonPackages(command, ['-r', 'requirements.txt']);

  if (SYSTEM_PROGRAM.test(program) || SYSTEM_COMMAND.test(line)) return { kind: 'system' };
  const paths = args.filter((word) => !word.startsWith('-')).slice(program === 'chmod' ? 1 : 0);
  return FILE_PROGRAM.test(program) && !paths.some(isCode) ? { kind: 'system' } : { kind: 'unknown' };
}

/** Turns `python3 -m pip`, `uv pip`, and `/venv/bin/pip3` into `pip`. */
function withoutLauncher([path = '', ...args]: readonly string[]): string[] {
  const program = path.replace(/^.*\bs?bin\//, '').replace(/^pip[\d.]+$/, 'pip');
  if (program.startsWith('python') && args[0] === '-m') return args.slice(1);
  return program === 'uv' && args[0] === 'pip' ? args : [program, ...args];
}

function nodePackages({ workdir, env }: Command, line: string, named: readonly string[]): Purpose {
  const manifest = 'package.json';
  if (named.length > 0) return namedPackages(manifest, named);
  const isProduction = env.NODE_ENV === 'production' || /--(omit[= ]dev|(only[= ])?prod)/.test(line);
  return {
    kind: 'listed-packages',
    manifest,
    list: posix.join(workdir, manifest),
    needsLockfile: line.startsWith('npm ci'),
    omitsDev: isProduction && !/--include[= ]dev|--production=false/.test(line),
  };
}

function pythonPackages({ workdir }: Command, args: readonly string[]): Purpose {
  const manifest = 'requirements.txt';
  // An absolute path names the wheels that an earlier command has made.
  const operands = operandsOf(args).filter((word) => !/^\/.*(\*|\.whl)$/.test(word));
  const named = namedPackages(manifest, operands);
  const [, list] = /(?:^| )(?:-r ?|--requirement[= ])(\S+)/.exec(args.join(' ')) ?? [];
  if (named.kind === 'other-packages' || !list) return named;
  const path = posix.resolve(workdir, list);
  return { kind: 'listed-packages', manifest, list: path, needsLockfile: false, omitsDev: false };
}

function namedPackages(manifest: Manifest, names: readonly string[]): Purpose {
  return names.every((name) => INSTALLER.test(name))
    ? { kind: 'system' }
    : { kind: 'other-packages', manifest };
}

function operandsOf(args: readonly string[]): string[] {
  return args.filter((word, index) => !word.startsWith('-') && !TAKES_VALUE.test(args[index - 1] ?? ''));
}
