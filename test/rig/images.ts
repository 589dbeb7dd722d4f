/**
 * Look-alikes of the official images, for machines that can't reach a registry. Like those, they have a shell, npm or
 * pip, several compressed layers, and neither the course's packages nor Python's bytecode. They lack apt and gcc.
 */
import { hash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { chmod, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { installFromConda, installOnce, PYTHON } from './tools.ts';

const DEBIAN_PACKAGES =
  `bash dash coreutils grep sed libc6 libc-bin libgcc-s1 libstdc++6 libtinfo6 libselinux1
  libpcre2-8-0 libatomic1 libacl1 libattr1 libgmp10`.split(/\s+/);

const PATH = 'PATH=/usr/local/go/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** How each layer is made, in an empty folder. */
const LAYERS = {
  async debian(root: string) {
    const listed = await execa({ lines: true })`dpkg --listfiles ${DEBIAN_PACKAGES}`;
    const files = listed.stdout
      .map((path) => path.replace(/^(\/usr)?\//, 'usr/'))
      .filter((path) => /^usr\/(s?bin|lib|lib64)\//.test(path) && !path.includes('gconv'));
    // A link can lead to a newer library than the package has.
    const targets = files.map((path) => realpathSync(`/${path}`).slice(1));
    const input = [...new Set([...files, ...targets])].join('\n');
    await execa({ input, buffer: false })`tar -C / --no-recursion -c -T -`.pipe`tar -C ${root} -x`;
    for (const name of ['bin', 'sbin', 'lib', 'lib64']) await symlink(`usr/${name}`, join(root, name));
    for (const name of ['etc', 'root', 'tmp', 'var/tmp']) await mkdir(join(root, name), { recursive: true });
    for (const name of ['tmp', 'var/tmp']) await chmod(join(root, name), 0o1777);
    await writeFile(join(root, 'etc/passwd'), 'root:x:0:0::/root:/bin/bash\n');
    await writeFile(join(root, 'etc/group'), 'root:x:0:\n');
  },
  node: (root: string) =>
    inUsrLocal(root, [
      `cp '${process.execPath}' bin/node`,
      'mkdir lib/node_modules',
      'cp -r "$(dirname "$(realpath "$(command -v npm)")")/.." lib/node_modules/npm',
      'ln -s ../lib/node_modules/npm/bin/npm-cli.js bin/npm',
      'ln -s ../lib/node_modules/npm/bin/npx-cli.js bin/npx',
      script('docker-entrypoint.sh', 'exec'),
    ]),
  async python(root: string) {
    const conda = await installFromConda();
    await inUsrLocal(root, [
      `cp -a '${conda}'/bin/python{,3,${PYTHON}} bin`,
      `cp -a '${conda}'/lib/{python${PYTHON},lib{ssl,crypto,z,ffi,bz2,lzma,expat,uuid,mpdec,sqlite3,zstd,icu*}.so*} lib`,
      'find . -name __pycache__ -prune -exec rm -r {} +',
      script('pip', 'exec python3 -m pip'),
    ]);
  },
  async curl(root: string) {
    const copy = 'cp --dereference /usr/bin/curl $(ldd /usr/bin/curl | grep -o "/[^ ]*" | grep -v ld-linux)';
    await inUsrLocal(root, [`${copy} lib`, 'mv lib/curl bin']);
  },
  golang: (root: string) =>
    inUsrLocal(root, [
      'mkdir go',
      'tar -C "$(go env GOROOT)" --exclude={testdata,./test,./api,./src/cmd} -ch . | tar -C go -x',
    ]),
};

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
  const Env = [PATH, ...Object.entries(variables).map((pair) => pair.join('='))];
  const configs = {
    node: {
      Env: [...Env, `NODE_VERSION=${process.versions.node}`],
      Entrypoint: ['docker-entrypoint.sh'],
      Cmd: ['node'],
    },
    python: { Env: [...Env, `PYTHON_VERSION=${PYTHON}.0`], Cmd: ['python3'] },
    curl: { Env: [...Env, 'LD_LIBRARY_PATH=/usr/local/lib'], Entrypoint: ['curl'] },
    golang: { Env: [...Env, 'GOPATH=/go', 'GOTOOLCHAIN=local'], WorkingDir: '/go', Cmd: ['bash'] },
  };
  const platform = { os: 'linux', architecture: process.arch.replace('x64', 'amd64') };
  const created = '2026-01-01T00:00:00Z';
  for (const name of ['node', 'python', 'golang', 'curl'] as const) {
    const layers = await Promise.all([layer('debian'), layer(name)]);
    const manifest = addJson('manifest', {
      layers: layers.map(({ body }) => add('layer.v1.tar+gzip', body)),
      config: addJson('config', {
        ...platform,
        created,
        config: configs[name],
        history: [{ created }, { created }, { created, empty_layer: true }],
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
async function layer(name: keyof typeof LAYERS): Promise<{ body: Buffer; diffId: string }> {
  const folder = await installOnce(`layer-${name}`, async (cwd) => {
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

async function inUsrLocal(root: string, commands: readonly string[]): Promise<void> {
  const lines = ['mkdir -p usr/local/{bin,lib}', 'cd usr/local', ...commands];
  await execa('bash', ['-O', 'nullglob', '-ec', lines.join('\n')], { cwd: root });
}

/** The command that writes a program, which passes its arguments to `command`. */
function script(name: string, command: string): string {
  return `printf '#!/bin/sh\\n${command} "$@"\\n' >bin/${name}; chmod +x bin/${name}`;
}
