import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join, relative } from 'node:path';
import { execa } from 'execa';
import { nodePackages } from '../../course/workspace/node-packages.ts';
import { fitsContainers } from '../../machine/system.ts';
import { UserError } from '../../machine/user-error.ts';
import { filesBelow, type ImageFile } from './image-files.ts';
import { sharedLibraries } from './shared-libraries.ts';

/** Change this whenever the recipe below changes, so that older images are no longer used. */
const RECIPE = 'recipe 3';

/** Where the host's libraries go. LD_LIBRARY_PATH points there. */
const LIBRARIES = 'usr/local/lib/host';

/** A base image made from this host's own programs, without a registry or package archive. */
export interface HostImage {
  /** `dsc-base-node:24.1.0-1a2b3c`. The same inputs give the same name. */
  name: string;
  environment: Record<string, string>;
  files(): Promise<ImageFile[]>;
}

/** Contains the Node that runs dsc, its libraries, the packages that nodes import, and little else. */
export async function hostNodeImage(): Promise<HostImage> {
  const node = await realpath(process.execPath);
  const version = process.versions.node;
  const packages = nodePackages();
  return {
    name: `dsc-base-node:${version}-${await fingerprint([node, ...packages.values()])}`,
    environment: BASE_ENVIRONMENT,
    files: async () => [
      ...(await systemFiles()),
      { path: 'usr/local/bin/node', from: node },
      ...(await libraryFiles([node], [node])),
      ...(
        await Promise.all(
          // In the root folder, because Node looks for packages in all parent folders.
          [...packages].map(([name, from]) => filesBelow(from, `node_modules/${name}/`, () => false)),
        )
      ).flat(),
    ],
  };
}

/**
 * Contains this machine's Go, and a shell for RUN lines. There's no C compiler.
 * @throws UserError if Go isn't installed
 */
export async function hostGoImage(): Promise<HostImage> {
  const { stdout, failed } = await execa('go', ['env', 'GOROOT', 'GOVERSION'], { reject: false });
  if (failed) throw new UserError("Go isn't installed on this machine, either.", { code: 'no-base-image' });
  const [root = '', version = ''] = stdout.split('\n');
  const isUnneeded = (name: string, path: string) =>
    /^(api|doc|test|src\/cmd)$/.test(path) || name === 'testdata';
  return {
    name: `dsc-base-go:${/[\d.]+/.exec(version)}-${await fingerprint([root])}`,
    environment: { ...BASE_ENVIRONMENT, PATH: '/usr/local/go/bin:/bin', GOROOT: '/usr/local/go' },
    files: async () => [
      ...(await systemFiles()),
      ...(await filesBelow(root, 'usr/local/go/', isUnneeded)),
      // These include the C library, which a distribution's `go` can need, too.
      ...(await libraryFiles(['/bin/sh'], ['/bin/sh'])),
      { path: 'bin/sh', from: '/bin/sh' },
    ],
  };
}

const BASE_ENVIRONMENT = {
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  LD_LIBRARY_PATH: `/${LIBRARIES}`,
};

interface PythonPaths {
  executable: string;
  version: string;
  minor: string;
  prefix: string;
  stdlib: string;
  platstdlib: string;
  packages: string[];
}

const ASK_PYTHON = `
import json, os, sys, sysconfig
base = {"base": sys.base_prefix, "platbase": sys.base_exec_prefix,
        "installed_base": sys.base_prefix, "installed_platbase": sys.base_exec_prefix}
print(json.dumps({
    "executable": os.path.realpath(sys.executable),
    "version": "%d.%d.%d" % sys.version_info[:3], "minor": "%d.%d" % sys.version_info[:2],
    "prefix": sys.base_prefix,
    "stdlib": sysconfig.get_path("stdlib", vars=base), "platstdlib": sysconfig.get_path("platstdlib", vars=base),
    "packages": sorted({sysconfig.get_path("purelib"), sysconfig.get_path("platlib")}),
}))`;

/** Parts of the standard library that nodes don't import, and packages installed in the host's Python. */
const STDLIB_LEFT_OUT =
  /^(test|tests|idlelib|idle_test|ensurepip|tkinter|turtledemo|lib2to3|site-packages|dist-packages|config-.*)$/;

/** Packages that are only there to install others. */
const PACKAGES_LEFT_OUT =
  /^(pip|setuptools|wheel|_distutils_hack|pkg_resources|distutils-precedence\.pth)(-.*)?$/;

/**
 * Contains a virtual environment's interpreter, its standard library, and the packages in that environment.
 * @param venvPython absolute path of the environment's python3
 */
export async function hostPythonImage(venvPython: string): Promise<HostImage> {
  const { stdout } = await execa(venvPython, ['-c', ASK_PYTHON]);
  const python = JSON.parse(stdout) as PythonPaths;
  const packages = `usr/local/lib/python${python.minor}/site-packages/`;
  return {
    name: `dsc-base-python:${python.version}-${await fingerprint([python.executable, ...python.packages])}`,
    environment: { ...BASE_ENVIRONMENT, PYTHONPATH: `/${packages.slice(0, -1)}` },
    files: () => pythonFiles(python, packages),
  };
}

async function pythonFiles(python: PythonPaths, packages: string): Promise<ImageFile[]> {
  const trees = [...new Set([python.stdlib, python.platstdlib])].map((from) =>
    filesBelow(from, `usr/local/${relative(python.prefix, from)}/`, unwanted(STDLIB_LEFT_OUT)),
  );
  const installed = python.packages.map((from) => filesBelow(from, packages, unwanted(PACKAGES_LEFT_OUT)));
  const modules = (await Promise.all([...trees, ...installed])).flat();
  const binaries = modules.flatMap((file) =>
    'from' in file && /\.so(\.|$)/.test(file.path) ? file.from : [],
  );
  const own = [python.stdlib, python.platstdlib, ...python.packages];
  return [
    ...(await systemFiles()),
    { path: `usr/local/bin/python${python.minor}`, from: python.executable },
    { path: 'usr/local/bin/python3', from: python.executable },
    ...modules,
    ...(await libraryFiles([python.executable], [python.executable, ...binaries], own)),
  ];
}

/**
 * Keeps compiled modules, which halve startup time. The archive preserves file times, so the modules stay
 * valid.
 */
function unwanted(names: RegExp): (name: string) => boolean {
  return (name) => names.test(name) || /\.(a|exe)$|\.opt-\d\.pyc$/.test(name);
}

/**
 * Finds the shared libraries of programs and modules.
 * @param programs files that must have all their libraries; other files can lack some
 * @param files the programs and modules whose libraries are needed
 * @param own folders that are already in the image
 */
async function libraryFiles(programs: string[], files: string[], own: string[] = []): Promise<ImageFile[]> {
  const [strict, all] = await Promise.all([sharedLibraries(programs), sharedLibraries(files)]);
  const libraries = [...new Map([...all.libraries, ...strict.libraries])].filter(
    ([, from]) => !own.some((folder) => from.startsWith(`${folder}/`)),
  );
  // The C library loads these at run time, to resolve DNS names and stop threads, so ldd doesn't list them.
  const beside = dirname(strict.libraries.get('libc.so.6') ?? '/lib');
  for (const name of ['libnss_dns.so.2', 'libnss_files.so.2', 'libresolv.so.2', 'libgcc_s.so.1']) {
    const from = join(beside, name);
    if (!libraries.some(([present]) => present === name) && existsSync(from)) libraries.push([name, from]);
  }
  const { loader } = strict;
  return [
    ...libraries.map(([name, from]) => ({ path: `${LIBRARIES}/${basename(name)}`, from })),
    ...(loader ? [{ path: loader.slice(1), from: loader }] : []),
  ];
}

/** What programs expect on any system: users, name resolution, certificates, and temporary folders. */
async function systemFiles(): Promise<ImageFile[]> {
  const certificates = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt'];
  const bundle = certificates.find((file) => existsSync(file));
  return [
    {
      path: 'etc/passwd',
      text: 'root:x:0:0:root:/root:/sbin/nologin\nnode:x:10001:10001:node:/tmp:/sbin/nologin\n',
    },
    { path: 'etc/group', text: 'root:x:0:\nnode:x:10001:\n' },
    { path: 'etc/nsswitch.conf', text: 'passwd: files\ngroup: files\nhosts: files dns\n' },
    { path: 'root', directory: true, mode: 0o700 },
    { path: 'tmp', directory: true, mode: 0o1777 },
    { path: 'var/tmp', directory: true, mode: 0o1777 },
    { path: 'run', directory: true },
    ...(bundle ? [{ path: 'etc/ssl/certs/ca-certificates.crt', from: bundle }] : []),
  ];
}

/**
 * A hash that changes when a program is replaced or a package is installed, but not when the same packages are installed
 * again, or somewhere else.
 */
async function fingerprint(paths: readonly string[]): Promise<string> {
  const hash = createHash('sha256').update(RECIPE);
  for (const path of paths) {
    const found = await stat(path);
    const content = found.isDirectory() ? (await readdir(path)).sort().join() : found.size;
    // Node's packages have their version in a file, and Python's in the names.
    const about = await readFile(join(path, 'package.json'), 'utf8').catch(() => '');
    hash.update(`\n${basename(path)} ${content} ${about}`);
  }
  return hash.digest('hex').slice(0, 12);
}

/** @throws UserError if this host's programs can't run in the engine's containers */
export function requireSameSystem(engineArchitecture: string): void {
  const own = { x64: 'amd64', arm64: 'arm64', arm: 'arm' }[process.arch as string] ?? process.arch;
  const why = !fitsContainers
    ? 'That works only on Linux.'
    : own !== engineArchitecture
      ? `The engine runs ${engineArchitecture} containers, but this machine's programs are for ${own}.`
      : undefined;
  if (!why) return;
  throw new UserError("dsc can't make a base image from this machine.", { code: 'no-base-image', why });
}
