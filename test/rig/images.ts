/**
 * Look-alikes of the official images, for machines that can't reach a registry. Like those, they have a shell, npm or
 * pip, compressed layers, and neither the course's packages nor Python's bytecode. They can lack what an official image
 * has, such as apt, but must add nothing to it. test/README.md lists the exceptions.
 */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { installFromConda, installOnce, PYTHON, unpackPackages } from './tools.ts';

/** The release of Debian that the official images have. This machine's own libraries can be newer. */
const SUITE = 'bookworm';

/** The packages in each layer. Before you add one, find it in the official image's list (docker-library/repo-info). */
const PACKAGES = {
  debian: `bash dash coreutils grep sed libc6 libc-bin libgcc-s1 libstdc++6 libtinfo6 libselinux1 libpcre2-8-0
    libacl1 libattr1 libgmp10 libbz2-1.0 libffi8 liblzma5 libuuid1 libzstd1 zlib1g`.split(/\s+/),
  node: ['libatomic1'],
  python: ['libsqlite3-0'],
};

/** Ends the name of everything that's cached here, so that a change to these files makes new layers. */
const RECIPE = hash(
  'sha256',
  Buffer.concat(['images.ts', 'tools.ts'].map((file) => readFileSync(join(import.meta.dirname, file)))),
).slice(0, 8);

const SYSTEM_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** How each layer is made, in an empty folder. */
const LAYERS = {
  async debian(root: string) {
    await addPackages(root, PACKAGES.debian);
    await bash(root, [
      'ln -s usr/{bin,sbin,lib,lib64} .',
      'mkdir -p etc root var',
      'mkdir -m 1777 tmp var/tmp',
      'echo root:x:0:0::/root:/bin/bash >etc/passwd',
      'echo root:x:0: >etc/group',
    ]);
  },
  async node(root: string) {
    await addPackages(root, PACKAGES.node);
    await inUsrLocal(root, [
      `cp '${process.execPath}' bin/node`,
      'mkdir lib/node_modules',
      'cp -r "$(dirname "$(realpath "$(command -v npm)")")/.." lib/node_modules/npm',
      'ln -s ../lib/node_modules/npm/bin/npm-cli.js bin/npm',
      'ln -s ../lib/node_modules/npm/bin/npx-cli.js bin/npx',
      script('docker-entrypoint.sh', 'exec'),
    ]);
  },
  async python(root: string) {
    const conda = await installFromConda();
    await addPackages(root, PACKAGES.python);
    await inUsrLocal(root, [
      `cp -a '${conda}'/bin/python{,3,${PYTHON}} bin`,
      // The official Python has these two libraries built in.
      `cp -a '${conda}'/lib/{python${PYTHON},lib{expat,mpdec}.so*} lib`,
      // This one needs a newer OpenSSL than Debian's. It goes where that would be.
      `cp -a '${conda}'/lib/lib{ssl,crypto}.so.* ../lib/*-linux-gnu`,
      `rm -rf lib/python${PYTHON}/{test,site-packages/conda-site.pth}`,
      'find . -name __pycache__ -prune -exec rm -r {} +',
      script('pip', 'exec python3 -m pip'),
    ]);
  },
  golang: (root: string) =>
    inUsrLocal(root, [
      'mkdir go',
      'tar -C "$(go env GOROOT)" --exclude={testdata,./test,./api,./src/cmd} -ch . | tar -C go -x',
    ]),
  // The official image is based on Alpine, so this one gets nothing from Debian but what curl loads.
  curl: (root: string) =>
    bash(root, [
      'cp --parents --dereference /usr/bin/curl $(ldd /usr/bin/curl | grep -o "/[^ ]*") .',
      'mkdir etc',
      'echo curl_user:x:100:101::/home/curl_user:/sbin/nologin >etc/passwd',
    ]),
};

type LayerName = keyof typeof LAYERS;

/** Each image's layers, and its settings (OCI Image Format Specification). */
const IMAGES: Record<string, { layers: LayerName[]; Env: string[]; [setting: string]: unknown }> = {
  node: {
    layers: ['debian', 'node'],
    Env: [`PATH=${SYSTEM_PATH}`, `NODE_VERSION=${process.versions.node}`],
    Entrypoint: ['docker-entrypoint.sh'],
    Cmd: ['node'],
  },
  python: {
    layers: ['debian', 'python'],
    Env: [`PATH=/usr/local/bin:${SYSTEM_PATH}`, 'LANG=C.UTF-8', `PYTHON_VERSION=${PYTHON}.0`],
    Cmd: ['python3'],
  },
  golang: {
    layers: ['debian', 'golang'],
    Env: [`PATH=/go/bin:/usr/local/go/bin:${SYSTEM_PATH}`, 'GOPATH=/go', 'GOTOOLCHAIN=local'],
    WorkingDir: '/go',
    Cmd: ['bash'],
  },
  curl: { layers: ['curl'], Env: [`PATH=${SYSTEM_PATH}`], User: 'curl_user', Entrypoint: ['curl'] },
};

/** The name of a layer's folder in `TOOLS`. Its files are in `root` there. */
export function layerFolder(name: LayerName): string {
  return `layer-${name}-${RECIPE}`;
}

/** A manifest, a configuration, or a layer. */
export interface Blob {
  mediaType: string;
  body: Buffer;
}

/**
 * What a registry has to serve (OCI Image Format Specification).
 * @param variables more of the images' environment
 * @returns every blob by its digest, and each image's index also by the image's name, such as `node`
 */
export async function lookAlikes(variables: Record<string, string>): Promise<Map<string, Blob>> {
  const blobs = new Map<string, Blob>();
  const add = (type: string, body: Buffer) => {
    const mediaType = `application/vnd.oci.image.${type}`;
    const digest = `sha256:${hash('sha256', body)}`;
    blobs.set(digest, { mediaType, body });
    return { mediaType, digest, size: body.length };
  };
  const addJson = (kind: string, value: object) => {
    const header = { schemaVersion: 2, mediaType: `application/vnd.oci.image.${kind}.v1+json` };
    return add(`${kind}.v1+json`, Buffer.from(JSON.stringify({ ...header, ...value })));
  };
  const moreEnv = Object.entries(variables).map((pair) => pair.join('='));
  const platform = { os: 'linux', architecture: process.arch.replace('x64', 'amd64') };
  const created = '2026-01-01T00:00:00Z';
  for (const [name, { layers: layerNames, ...config }] of Object.entries(IMAGES)) {
    const layers = await Promise.all(layerNames.map(layer));
    const manifest = addJson('manifest', {
      layers: layers.map(({ body }) => add('layer.v1.tar+gzip', body)),
      config: addJson('config', {
        ...platform,
        created,
        config: { ...config, Env: [...config.Env, ...moreEnv] },
        history: [...layers.map(() => ({ created })), { created, empty_layer: true }],
        rootfs: { type: 'layers', diff_ids: layers.map(({ diffId }) => diffId) },
      }),
    });
    const foreign = addJson('manifest', { layers: [], config: addJson('config', {}) });
    const manifests = [
      { ...manifest, platform },
      { ...foreign, platform: { os: 'linux', architecture: 's390x' } },
    ];
    blobs.set(name, blobs.get(addJson('index', { manifests }).digest)!);
  }
  return blobs;
}

/** @returns the compressed archive, and the digest of the uncompressed one */
async function layer(name: LayerName): Promise<{ body: Buffer; diffId: string }> {
  const folder = await installOnce(layerFolder(name), async (cwd) => {
    await mkdir(join(cwd, 'root'));
    await LAYERS[name](join(cwd, 'root'));
    await execa({ cwd })`tar -C root --mode=a+rX -cf layer .`;
    await writeFile(join(cwd, 'diff-id'), `sha256:${hash('sha256', await readFile(join(cwd, 'layer')))}`);
    await execa({ cwd })`gzip --fast layer`;
  });
  return {
    body: await readFile(join(folder, 'layer.gz')),
    diffId: await readFile(join(folder, 'diff-id'), 'utf8'),
  };
}

/** Adds these packages' programs and libraries, all below `usr`. */
async function addPackages(root: string, names: readonly string[]): Promise<void> {
  const all = Object.values(PACKAGES).flat();
  const downloads = await installOnce(`packages-${RECIPE}`, (folder) => unpackPackages(folder, SUITE, all));
  await bash(root, [
    ...names.map((name) => `dpkg-deb --extract '${downloads}'/${name}_*.deb unpacked`),
    'mkdir usr',
    'for folder in unpacked/{,usr/}@(bin|sbin|lib|lib64); do cp -a "$folder" usr; done',
    'rm -rf unpacked usr/lib/*/gconv',
  ]);
}

function inUsrLocal(root: string, commands: readonly string[]): Promise<void> {
  return bash(root, ['mkdir -p usr/local/{bin,lib}', 'cd usr/local', ...commands]);
}

async function bash(cwd: string, commands: readonly string[]): Promise<void> {
  await execa('bash', ['-O', 'nullglob', '-O', 'extglob', '-ec', commands.join('\n')], { cwd });
}

/** The command that writes a program, which passes its arguments to `command`. */
function script(name: string, command: string): string {
  return `printf '#!/bin/sh\\n${command} "$@"\\n' >bin/${name}; chmod +x bin/${name}`;
}
