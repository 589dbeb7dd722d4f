/**
 * Plans how to install a submission's packages up front, because phases have no network. Installing runs none of the
 * submission's code, and none of a package's: manifests that could name code are reduced to names and versions.
 */
import { readFileSync } from 'node:fs';
import { addedDependencies, NPM_INSTALL } from '../../course/workspace/node-packages.ts';
import { COMMANDS_FILE, CommandsSchema, DEFAULT_COMMANDS } from '../../course/workspace/program-commands.ts';
import { MANIFESTS, pomWith } from '../../course/workspace/program-templates.ts';
import { parseJson } from '../../machine/json.ts';
import { packagePath } from '../../machine/package-root.ts';
import { addedRequirements } from '../../machine/python.ts';
import type { Program } from './protocol.ts';

/** How to fill a folder with packages. */
export interface Installation {
  /** The name of the submission's file that lists them. */
  manifest: string;
  /** What to put in the folder first, by path. */
  files: Record<string, string>;
  /** What to run in it, with `variables`. */
  commands: string[][];
  /** The environment variables that point the tools to that folder, both during installation and in the phases. */
  variables: Record<string, string>;
}

/** Absolute paths, as the installer and the phases see them. */
export interface PackagePlace {
  folder: string;
  /** The command that creates a virtual environment, without its name. */
  createVenv: string[];
  /** Where a virtual environment named `venv` in that folder has its Python. */
  pythonInside: string;
}

/** The first npm with `--allow-git`. */
export const OLDEST_NPM = '11.9';

const UPDATE_NPM =
  'Run npm install --global npm@11. For containers, put that after RUN in a file for --extend.';

const PIP_INSTALL_WHEELS = [
  'install',
  '--only-binary=:all:',
  '--quiet',
  '--disable-pip-version-check',
  '--no-cache-dir',
];

/** Maven would create lock files among its packages, which a submission's build can only read. */
const MAVEN_WITHOUT_LOCKS = '-Daether.syncContext.named.factory=noop';

/** These match a package from a registry, but no URL, path, or option. */
const NPM_VERSION = /^(?!\.|.*\.(tgz|tar|gz)$)[\w.^~<>=*|+ -]*$/;
const PIP_REQUIREMENT = /^(?!.*\s-)\w[\w.,;<>=!~*"'()[\] +-]*$/;

/**
 * An older npm can't refuse a dependency on a commit at GitHub, and runs its code even with `--ignore-scripts`. It also
 * ignores options that it doesn't know. A container's npm can differ from this machine's, so this script runs there.
 */
const REQUIRE_SAFE_NPM = `
const version = String(child_process.execSync('npm --version')).trim();
if (version.localeCompare('${OLDEST_NPM}', 'en', { numeric: true }) < 0) {
  console.error('npm ' + version + " could run a package's code, so dsc grade needs npm ${OLDEST_NPM} or newer.");
  console.error('${UPDATE_NPM}');
  process.exitCode = 1;
}`;

/** @returns undefined if the program needs only the course's packages */
export function installationOf(
  { files }: Program,
  { folder, createVenv, pythonInside }: PackagePlace,
): Installation | undefined {
  const contents = new Map(files);
  const read = (path: string) => Buffer.from(contents.get(path) ?? '', 'base64');
  const copied = (...paths: string[]) =>
    Object.fromEntries(paths.filter((path) => contents.has(path)).map((path) => [path, String(read(path))]));

  const purpose = parseJson(String(read(COMMANDS_FILE)), CommandsSchema).value?.build ? 'build' : 'start';
  const dependencies = addedDependencies(String(read(MANIFESTS.typescript)), purpose).filter(([, version]) =>
    NPM_VERSION.test(version),
  );
  if (dependencies.length > 0) {
    return {
      manifest: MANIFESTS.typescript,
      files: { 'package.json': JSON.stringify({ dependencies: Object.fromEntries(dependencies) }) },
      commands: [
        ['node', '--eval', REQUIRE_SAFE_NPM],
        // A package can depend on a Git repository, which npm would prepare by running its code.
        [...NPM_INSTALL, '--ignore-scripts', '--allow-git=none'],
      ],
      variables: { DSC_READY_NODE_MODULES: `${folder}/node_modules` },
    };
  }
  const requirements = addedRequirements(String(read(MANIFESTS.python))).filter((line) =>
    PIP_REQUIREMENT.test(line),
  );
  if (requirements.length > 0) {
    const course = readFileSync(packagePath('python/solutions/requirements.txt'), 'utf8');
    const guardedPip = readFileSync(packagePath('python/grading/guarded_pip.py'), 'utf8');
    const pip = [pythonInside, 'guarded_pip.py', ...PIP_INSTALL_WHEELS, '-r'];
    return {
      manifest: MANIFESTS.python,
      files: {
        'guarded_pip.py': guardedPip,
        'course.txt': course,
        'requirements.txt': requirements.join('\n'),
      },
      // The submission's packages come last, because once they're installed, starting that Python can run their code.
      commands: [
        [...createVenv, 'venv'],
        [...pip, 'course.txt'],
        [...pip, 'requirements.txt'],
      ],
      variables: { DSC_READY_PYTHON: pythonInside },
    };
  }
  if (contents.has('go.sum')) {
    return {
      manifest: MANIFESTS.go,
      files: copied('go.mod', 'go.sum'),
      commands: [['go', 'mod', 'download', '-modcacherw']],
      variables: { GOMODCACHE: `${folder}/modules`, GOVCS: '*:off', GOTOOLCHAIN: 'local' },
    };
  }
  if (contents.has(MANIFESTS.rust)) {
    return {
      manifest: MANIFESTS.rust,
      files: { ...copied('Cargo.toml', 'Cargo.lock'), 'src/main.rs': '' },
      commands: [['cargo', 'fetch', '--quiet']],
      variables: { CARGO_HOME: `${folder}/cargo` },
    };
  }
  if (contents.has(MANIFESTS.java)) {
    const pom = String(read(MANIFESTS.java));
    return {
      manifest: MANIFESTS.java,
      files: { 'pom.xml': pomWith(mavenDependencies(pom), pom) },
      commands: [DEFAULT_COMMANDS.java.build],
      variables: { MAVEN_OPTS: `-Dmaven.repo.local=${folder}/maven ${MAVEN_WITHOUT_LOCKS}` },
    };
  }
  return undefined;
}

/** The dependencies of a `pom.xml`, as XML. Its plugins are left out, because Maven would run them. */
function mavenDependencies(pom: string): string {
  const textOf = (tag: string, xml: string) => xml.split(`<${tag}>`)[1]?.split('<')[0]?.trim() ?? '';
  const [, ...dependencies] = pom.replace(/<!--.*?(-->|$)/gs, '').split('<dependency>');
  const elements = dependencies.map((xml) => {
    const fields = ['groupId', 'artifactId', 'version'].map((tag) => {
      const value = textOf(tag, xml).replace(/^\$\{(.+)\}$/, (_, property) => textOf(property, pom));
      return `<${tag}>${value.replace(/[^\w.-]/g, '')}</${tag}>`;
    });
    return `<dependency>${fields.join('')}</dependency>`;
  });
  return elements.join('\n');
}
