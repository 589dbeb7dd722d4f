/** Installs submissions' packages, and keeps them while a class is graded. Identical lists share an installation. */
import { hash, randomUUID } from 'node:crypto';
import { chmod, chown, realpath } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { createTemporaryFolder, removeFolder, writeTree } from '../../machine/files/files.ts';
import { runInstaller } from '../../machine/installer.ts';
import { canSwitchUser, INSTALLING_USER } from '../../machine/processes/other-user.ts';
import { inEnvironment, isolatingVariables } from '../../machine/python.ts';
import { buildSharedImage } from '../../stack/docker/build.ts';
import type { DockerEngine } from '../../stack/docker/engine.ts';
import { hasImage } from '../../stack/docker/listing.ts';
import { removeImages } from '../../stack/docker/remove.ts';
import { installationOf, type PackagePlace } from './packages.ts';
import type { Program } from './protocol.ts';

/** These paths are inside a Linux container, whatever system the grader runs on. */
const IN_IMAGE: PackagePlace = {
  folder: '/packages',
  // It uses the image's pip, and also sees the packages that the instructor has added.
  createVenv: ['python3', '-m', 'venv', '--without-pip', '--system-site-packages'],
  pythonInside: '/packages/venv/bin/python',
};

/** This user and group can neither read dsc's files nor change the image's. */
const INSTALLER = '10002:10002';

/** Builds an image for each list of packages, for sandboxes that are containers. */
export class PackageImages {
  readonly #engine: DockerEngine;
  readonly #base: string;
  /** Keeps these images apart from those of another `dsc grade`, which would remove them. */
  readonly #owner = randomUUID();
  readonly #names = new Set<string>();

  /** @param base the grader's image */
  constructor(engine: DockerEngine, base: string) {
    this.#engine = engine;
    this.#base = base;
  }

  /**
   * @returns the name of the grader's image with this program's packages
   * @throws BuildFailed; the signal's reason
   */
  async imageFor(program: Program, signal: AbortSignal): Promise<string> {
    const installation = installationOf(program, IN_IMAGE);
    if (!installation) return this.#base;
    const { manifest, files, commands, variables } = installation;
    const name = `dsc-grade-packages:${hash('sha256', this.#owner + JSON.stringify(files)).slice(0, 24)}`;
    if (await hasImage(this.#engine, name)) return name;
    this.#names.add(name);
    const dockerfile = [
      `FROM ${this.#base}`,
      `COPY --chown=${INSTALLER} packages ${IN_IMAGE.folder}`,
      `USER ${INSTALLER}`,
      `WORKDIR ${IN_IMAGE.folder}`,
      ...Object.entries({ ...variables, HOME: IN_IMAGE.folder }).map(
        ([key, value]) => `ENV ${key}="${value}"`,
      ),
      ...commands.map((command) => `RUN ${JSON.stringify(command)}`),
      'WORKDIR /',
    ].join('\n');
    const context = Object.entries(files).map(([path, text]) => ({ path: `packages/${path}`, text }));
    const options = { what: `the packages in ${manifest}`, labels: { 'dsc.grade': '1' }, dockerfile, signal };
    await buildSharedImage(this.#engine, name, context, options);
    return name;
  }

  async close(): Promise<void> {
    await removeImages(this.#engine, [...this.#names]);
  }
}

/** Installs each list of packages in a temporary folder, for sandboxes that are processes. */
export class PackageFolders {
  readonly #python: string;
  readonly #parent = createTemporaryFolder('packages');
  readonly #complete = new Set<string>();

  constructor(python = 'python3') {
    this.#python = python;
  }

  /**
   * @returns the environment variables with which a phase finds this program's packages
   * @throws UserError `packages-not-installed`; the signal's reason
   */
  async variablesFor(program: Program, signal: AbortSignal): Promise<Record<string, string>> {
    const list = JSON.stringify(installationOf(program, IN_IMAGE) ?? {});
    const folder = join(await realpath(this.#parent), hash('sha256', list).slice(0, 24), 'submission');
    const pythonInside = inEnvironment(join(folder, 'venv'), 'python');
    const installation = installationOf(program, {
      folder,
      createVenv: [this.#python, '-m', 'venv'],
      pythonInside,
    });
    if (!installation) return {};
    const { manifest, files, commands, variables } = installation;
    if (this.#complete.has(folder)) return variables;
    // Phases can run as other users, who have to read all of this.
    await chmod(this.#parent, 0o755);
    const user = canSwitchUser ? INSTALLING_USER : undefined;
    const env = { ...isolatingVariables(), ...(user && homeIn(folder)), ...variables };
    const umask = process.umask(0o022);
    try {
      await removeFolder(folder);
      await writeTree(folder, new Map(Object.entries(files)));
      // An installer adds to the folder, and can update a lock file.
      if (user) for (const path of ['.', ...Object.keys(files)]) await chown(join(folder, path), user, user);
      for (const command of commands)
        await runInstaller(command, join(folder, manifest), { env, signal, user });
    } finally {
      process.umask(umask);
    }
    this.#complete.add(folder);
    return variables;
  }

  close(): Promise<void> {
    return removeFolder(this.#parent);
  }
}

/** Variables for a user who can't get into root's home folder, or write to root's caches. */
function homeIn(folder: string): NodeJS.ProcessEnv {
  return {
    HOME: folder,
    XDG_CACHE_HOME: folder,
    npm_config_cache: join(folder, '.npm'),
    RUSTUP_HOME: process.env.RUSTUP_HOME ?? join(homedir(), '.rustup'),
  };
}
