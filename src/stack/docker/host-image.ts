/**
 * Fallback images for the official images, made from this machine's own programs. They must never be kinder than the real
 * ones: they have a shell and npm or pip, but neither the course's packages nor Python's bytecode.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import { basename, delimiter, dirname, join, relative } from 'node:path';
import { execa } from 'execa';
import { pythonEnvironment } from '../../machine/python.ts';
import { fitsContainers } from '../../machine/system.ts';
import { UserError } from '../../machine/user-error.ts';
import type { Report } from '../runtime.ts';
import type { DockerEngine } from './engine.ts';
import { filesBelow, type ImageFile, tarOf } from './image-files.ts';
import { hasImage } from './listing.ts';
import { followOperation, OperationFailed } from './messages.ts';
import type { BaseLanguage } from './names.ts';
import { cannotMakeImage, sharedLibraries } from './shared-libraries.ts';

/** Change this whenever the recipe below changes, so that older images are no longer used. */
const RECIPE = 'recipe 5';

/** Where the host's libraries go. LD_LIBRARY_PATH points there. */
const LIBRARIES = 'usr/local/lib/host';

/** The programs that RUN lines use most, and mkfifo, which grading needs. */
const UTILITIES = ['sh', 'env', 'cat', 'chmod', 'chown', 'cp', 'ln', 'ls', 'mkdir', 'mkfifo', 'mv', 'rm'];

/** ldd doesn't list these: the C library loads some at run time, and Python's packages expect the others. */
const UNLISTED_LIBRARIES = [
  'libnss_dns.so.2',
  'libnss_files.so.2',
  'libresolv.so.2',
  'libgcc_s.so.1',
  'libpthread.so.0',
  'libdl.so.2',
  'librt.so.1',
  'libstdc++.so.6',
];

const BASE_ENVIRONMENT = {
  PATH: '/usr/local/go/bin:/usr/local/bin:/usr/bin:/bin',
  // The image for grading adds Node's libraries in /usr/lib, where Fedora's loader wouldn't look.
  LD_LIBRARY_PATH: `/${LIBRARIES}:/usr/lib`,
};

interface HostImage {
  /** `dsc-base-node:24.1.0-1a2b3c`. The same inputs give the same name. */
  name: string;
  environment: Record<string, string>;
  files(): Promise<ImageFile[]>;
}

/**
 * Makes a language's fallback image, unless the engine has it.
 * @returns its name
 * @throws UserError if this machine lacks the language, or its programs can't run in the engine's containers
 */
export async function ensureHostImage(
  engine: DockerEngine,
  language: BaseLanguage,
  report: Report,
  signal?: AbortSignal,
): Promise<string> {
  requireSameSystem(engine.architecture);
  const describe = { node: hostNodeImage, python: hostPythonImage, go: hostGoImage }[language];
  const { name, environment, files } = await describe(report);
  if (await hasImage(engine, name)) return name;
  report(`making a base image from this machine's ${language} (only once)`);
  const variables = Object.entries(environment).map((pair) => `ENV ${pair.join('=')}`);
  const archive = tarOf(await files());
  const changes = [...variables, `LABEL dsc.base=${language}`];
  // The tag is part of `repo`, because Podman ignores a separate one.
  const start = (abortSignal: AbortSignal) =>
    engine.docker.importImage(archive, { repo: name, changes, abortSignal });
  try {
    await Array.fromAsync(followOperation('the base image', start, signal));
  } catch (error) {
    throw error instanceof OperationFailed ? cannotMakeImage(error.message) : error;
  }
  return name;
}

/** Contains the Node that runs dsc, and npm. */
async function hostNodeImage(): Promise<HostImage> {
  const node = await realpath(process.execPath);
  return {
    name: `dsc-base-node:${process.versions.node}-${await fingerprint(node)}`,
    environment: BASE_ENVIRONMENT,
    files: async () => [
      ...systemFiles(),
      { path: 'usr/local/bin/node', from: node },
      ...(await libraryFiles(node)),
      ...(await npmFiles()),
    ],
  };
}

/** None if this machine has no npm. Only packages that the learner adds need it. */
async function npmFiles(): Promise<ImageFile[]> {
  const folders = [dirname(process.execPath), ...(process.env.PATH ?? '').split(delimiter)];
  const npm = folders.map((folder) => join(folder, '../lib/node_modules/npm')).find(existsSync);
  if (!npm) return [];
  const into = 'usr/local/lib/node_modules/npm/';
  const files = await filesBelow(npm, into, (_name, path) => path === 'docs' || path === 'man');
  return [...files, launcher('npm', `node /${into}bin/npm-cli.js`)];
}

/** A program that passes its arguments to `command`. */
function launcher(name: string, command: string): ImageFile {
  return { path: `usr/local/bin/${name}`, text: `#!/bin/sh\nexec ${command} "$@"\n`, mode: 0o755 };
}

/**
 * Contains this machine's Go. There's no C compiler.
 * @throws UserError if Go isn't installed
 */
async function hostGoImage(): Promise<HostImage> {
  const { stdout, failed } = await execa('go', ['env', 'GOROOT', 'GOVERSION'], { reject: false });
  if (failed) throw new UserError("Go isn't installed on this machine, either.", { code: 'no-base-image' });
  const [root = '', version = ''] = stdout.split('\n');
  const isUnneeded = (name: string, path: string) =>
    /^(api|doc|test|src\/cmd)$/.test(path) || name === 'testdata';
  return {
    name: `dsc-base-go:${/[\d.]+/.exec(version)}-${await fingerprint(root)}`,
    environment: { ...BASE_ENVIRONMENT, GOROOT: '/usr/local/go' },
    files: async () => [
      ...systemFiles(),
      ...(await filesBelow(root, 'usr/local/go/', isUnneeded)),
      // These include the C library, which a distribution's `go` can need, too.
      ...(await libraryFiles('/bin/sh')),
    ],
  };
}

interface PythonPaths {
  executable: string;
  version: string;
  prefix: string;
  stdlib: string;
  platstdlib: string;
  /** The folder of that package. */
  pip: string;
}

const ASK_PYTHON = `
import json, os, pip, sys, sysconfig
base = {"base": sys.base_prefix, "platbase": sys.base_exec_prefix,
        "installed_base": sys.base_prefix, "installed_platbase": sys.base_exec_prefix}
print(json.dumps({
    "executable": os.path.realpath(sys.executable),
    "version": "%d.%d.%d" % sys.version_info[:3],
    "prefix": sys.base_prefix,
    "stdlib": sysconfig.get_path("stdlib", vars=base), "platstdlib": sysconfig.get_path("platstdlib", vars=base),
    "pip": os.path.dirname(pip.__file__),
}))`;

/** Parts of the standard library that nodes don't import, the host's own packages, and its ban on using pip. */
const STDLIB_LEFT_OUT =
  /^(test|tests|idlelib|idle_test|ensurepip|tkinter|turtledemo|lib2to3|site-packages|dist-packages|config-.*|EXTERNALLY-MANAGED)$/;

/** Where pip goes. Each distribution's Python looks for packages somewhere else, so PYTHONPATH points here. */
const PIP_FOLDER = 'usr/local/lib/pip';

/** Contains this machine's Python, its standard library, and pip. */
async function hostPythonImage(report: Report): Promise<HostImage> {
  const { stdout } = await execa(await pythonEnvironment(report), ['-I', '-c', ASK_PYTHON]);
  const python = JSON.parse(stdout) as PythonPaths;
  return {
    name: `dsc-base-python:${python.version}-${await fingerprint(python.executable)}`,
    environment: { ...BASE_ENVIRONMENT, PYTHONPATH: `/${PIP_FOLDER}` },
    files: () => pythonFiles(python),
  };
}

async function pythonFiles(python: PythonPaths): Promise<ImageFile[]> {
  const isBytecode = (name: string) => name === '__pycache__';
  const isUnneeded = (name: string) => isBytecode(name) || STDLIB_LEFT_OUT.test(name) || name.endsWith('.a');
  const trees = [...new Set([python.stdlib, python.platstdlib])].map((from) =>
    filesBelow(from, `usr/local/${relative(python.prefix, from)}/`, isUnneeded),
  );
  const modules = (await Promise.all(trees)).flat();
  const binaries = modules.flatMap((file) =>
    'from' in file && /\.so(\.|$)/.test(file.path) ? file.from : [],
  );
  return [
    ...systemFiles(),
    { path: 'usr/local/bin/python3', from: python.executable },
    launcher('python', 'python3'),
    launcher('pip', 'python3 -m pip'),
    ...modules,
    ...(await filesBelow(python.pip, `${PIP_FOLDER}/pip/`, isBytecode)),
    ...(await libraryFiles(python.executable, binaries)),
  ];
}

/**
 * Finds the shared libraries of a program, of its modules, and of the `UTILITIES`.
 * @throws UserError if the program lacks one. Modules can.
 */
async function libraryFiles(program: string, modules: string[] = []): Promise<ImageFile[]> {
  const strict = await sharedLibraries([program]);
  const others = await sharedLibraries([...modules, ...utilities()]);
  const libraries = [...new Map([...others.libraries, ...strict.libraries])];
  const beside = dirname(strict.libraries.get('libc.so.6') ?? '/lib');
  for (const name of UNLISTED_LIBRARIES) {
    const from = join(beside, name);
    if (!libraries.some(([present]) => present === name) && existsSync(from)) libraries.push([name, from]);
  }
  const { loader } = strict;
  return [
    ...libraries.map(([name, from]) => ({ path: `${LIBRARIES}/${basename(name)}`, from })),
    ...(loader ? [{ path: loader.slice(1), from: loader }] : []),
  ];
}

/** The paths of the `UTILITIES`. Scripts expect some in each of these folders. */
function utilities(): string[] {
  return UTILITIES.flatMap((name) => [`/bin/${name}`, `/usr/bin/${name}`]).filter(existsSync);
}

/** What programs expect on any system: utilities, users, name resolution, certificates, and temporary folders. */
function systemFiles(): ImageFile[] {
  const certificates = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt'];
  const bundle = certificates.find((file) => existsSync(file));
  return [
    {
      path: 'etc/passwd',
      text: 'root:x:0:0:root:/root:/sbin/nologin\n',
    },
    { path: 'etc/group', text: 'root:x:0:\n' },
    { path: 'etc/nsswitch.conf', text: 'passwd: files\ngroup: files\nhosts: files dns\n' },
    { path: 'root', directory: true, mode: 0o700 },
    { path: 'tmp', directory: true, mode: 0o1777 },
    { path: 'var/tmp', directory: true, mode: 0o1777 },
    { path: 'run', directory: true },
    ...utilities().map((from) => ({ path: from.slice(1), from })),
    ...(bundle ? [{ path: 'etc/ssl/certs/ca-certificates.crt', from: bundle }] : []),
  ];
}

/** A hash that changes when a program or its folder is replaced, but not when the same one is installed elsewhere. */
async function fingerprint(path: string): Promise<string> {
  const found = await stat(path);
  const content = found.isDirectory() ? (await readdir(path)).sort().join() : found.size;
  return createHash('sha256').update(`${RECIPE} ${content}`).digest('hex').slice(0, 12);
}

/** @throws UserError if this host's programs can't run in the engine's containers */
function requireSameSystem(engineArchitecture: string): void {
  if (!fitsContainers) throw cannotMakeImage('That works only on Linux');
  const own = process.arch.replace('x64', 'amd64');
  if (own === engineArchitecture) return;
  throw cannotMakeImage(
    `The engine runs ${engineArchitecture} containers, but this machine's programs are for ${own}`,
  );
}
