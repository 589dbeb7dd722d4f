/**
 * A learner's machine in namespaces of its own: an empty Docker engine, a user who isn't root and has umask 077, and a
 * network that reaches only `Internet`. It needs root, Debian's docker.io, Go, and micromamba. A rootless engine also
 * needs rootlesskit, slirp4netns, and uidmap.
 */
import { spawn } from 'node:child_process';
import type { Socket } from 'node:dgram';
import { once } from 'node:events';
import { chmod, mkdir, mkdtemp, readFile, symlink, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa, type Options } from 'execa';
import { packagePath } from '../../src/machine/package-root.ts';
import { until } from '../../src/machine/wait.ts';
import { layerFolder, lookAlikes } from './images.ts';
import { GATEWAY, INDEX_VARIABLES, Internet, PROXY_PORT, serveNames } from './internet.ts';
import { downloadWheels, installEngine, installEngine29, MOBY, TOOLS } from './tools.ts';

/** Debian's current engine (with either image store, or rootless), the engine that Debian 12 has, or Engine 29. */
export type EngineKind = 'containerd store' | 'classic store' | 'rootless' | '20.10' | '29';

const LEARNER = 4242;

const AS_LEARNER = ['setpriv', `--reuid=${LEARNER}`, `--regid=${LEARNER}`, '--clear-groups'];

/** Where the rig sees `TOOLS`, because the learner can't enter root's home folder. */
const TOOLS_INSIDE = '/run/tools';

/** The learner's XDG_RUNTIME_DIR, where a rootless engine has its socket. */
const RUNTIME_FOLDER = `/run/user/${LEARNER}`;

const SYSTEM_PATH = '/usr/sbin:/usr/bin:/sbin:/bin';

export class Rig {
  readonly internet: Internet;
  /** The learner's home folder. It has the same path inside and outside. */
  readonly home: string;
  /** The learner's copy of this checkout. */
  readonly checkout: string;
  readonly #folder: string;
  /** The process that keeps the namespaces alive. It ends with its input, so it can't outlive us. */
  readonly #holder = spawn('unshare', ['--net', '--mount', 'sh', '-c', 'echo ready; exec cat'], {
    detached: true,
  });
  readonly #servers: Server[] = [];
  #nameServer: Socket | undefined;
  #stopEngine = async () => {};

  private constructor(folder: string, internet: Internet) {
    this.#folder = folder;
    this.internet = internet;
    this.home = join(folder, 'home');
    this.checkout = join(this.home, 'dsc');
  }

  /** The caller has to `stop` it. */
  static async start(kind: EngineKind): Promise<Rig> {
    const [blobs, wheels] = await Promise.all([
      lookAlikes(INDEX_VARIABLES),
      downloadWheels(),
      installEngine(),
      kind === '29' && installEngine29(),
    ]);
    const rig = new Rig(await mkdtemp(join(tmpdir(), 'dsc-rig-')), new Internet(blobs, wheels));
    try {
      await once(rig.#holder.stdout, 'data');
      await rig.#createLearner();
      await rig.#createNetwork(kind);
      await rig.#startEngine(kind);
      await rig.#startNameServer();
      return rig;
    } catch (error) {
      await rig.stop();
      throw error;
    }
  }

  /** Runs a program as the learner, who has `dsc` on the PATH. A failure is a result, too. */
  run(words: readonly string[], options: Pick<Options, 'env' | 'stdout' | 'stderr'> & { cwd?: string } = {}) {
    const { cwd = this.home, env, ...streams } = options;
    const tools = [
      'engine/usr/bin',
      'conda/bin',
      `${layerFolder('golang')}/root/usr/local/go/bin`,
      `${layerFolder('node')}/root/usr/local/bin`,
    ];
    const PATH = [join(this.home, 'bin'), ...tools.map((path) => join(TOOLS_INSIDE, path)), SYSTEM_PATH].join(
      ':',
    );
    // When Docker's own commands build, they ask the registry for a token themselves.
    const SSL_CERT_FILE = join(this.#folder, 'cert.pem');
    const inFolder = ['sh', '-c', 'umask 077 && cd "$0" && exec "$@"', cwd];
    return execa('nsenter', [...this.#namespaces(), ...AS_LEARNER, ...inFolder, ...words], {
      ...(streams as object),
      env: { PATH, HOME: this.home, LANG: 'C.UTF-8', SSL_CERT_FILE, ...INDEX_VARIABLES, ...env },
      extendEnv: false,
      stdin: 'ignore',
      reject: false,
    });
  }

  /** Whether another machine in this one's network gets a response from a container's address. It's a namespace, too. */
  async neighborReaches(url: string): Promise<boolean> {
    const inNeighbor = 'ip netns exec neighbor';
    const script = `
      ip netns add neighbor
      ip link add to-neighbor type veth peer name to-learner netns neighbor
      ip address add 192.0.2.1/24 dev to-neighbor
      ip link set to-neighbor up
      ${inNeighbor} ip address add 192.0.2.2/24 dev to-learner
      ${inNeighbor} ip link set to-learner up
      ${inNeighbor} ip route add default via 192.0.2.1`;
    await this.#asRoot('sh', '-ec', script);
    const ask = `fetch('${url}', { signal: AbortSignal.timeout(3_000) }).then(({ ok }) => console.log(ok), () => console.log(false))`;
    const { stdout } = await this.#asRoot(...inNeighbor.split(' '), process.execPath, '-e', ask);
    await this.#asRoot('sh', '-ec', 'ip link delete to-neighbor; ip netns delete neighbor');
    return stdout === 'true';
  }

  /** Stops the engine, and deletes all of the rig's files. */
  async stop(): Promise<void> {
    await this.#stopEngine();
    for (const server of this.#servers) server.close().closeAllConnections();
    this.#nameServer?.close();
    this.#holder.stdin.end();
    await execa`rm -rf ${this.#folder}`;
  }

  async #createLearner(): Promise<void> {
    await chmod(this.#folder, 0o755);
    await this.#asRoot('mount', '-t', 'tmpfs', 'none', '/run');
    await this.#asRoot('mount', '--mkdir', '--bind', TOOLS, TOOLS_INSIDE);
    const account = `learner:x:${LEARNER}:${LEARNER}::${this.home}:/bin/bash\n`;
    await this.#replaceInEtc('passwd', (await readFile('/etc/passwd', 'utf8')) + account);

    const plugins = join(this.home, '.docker', 'cli-plugins');
    await mkdir(plugins, { recursive: true });
    await symlink(`${TOOLS_INSIDE}/conda/bin/docker-compose`, join(plugins, 'docker-compose'));
    await symlink(
      `${TOOLS_INSIDE}/engine/usr/libexec/docker/cli-plugins/docker-buildx`,
      join(plugins, 'docker-buildx'),
    );
    await mkdir(join(this.home, 'bin'));
    await symlink(join(this.checkout, 'bin', 'dsc.js'), join(this.home, 'bin', 'dsc'));
    await execa`cp -a ${packagePath()} ${this.checkout}`;
    await execa`chmod -R go= ${this.home}`;
    await execa`chown -hR ${LEARNER}:${LEARNER} ${this.home}`;
  }

  /** Our registry takes the default one's name. As a mirror, the engine would skip it whenever it refuses. */
  async #createNetwork(kind: EngineKind): Promise<void> {
    const dockerd = join(await installEngine(), 'usr/sbin/dockerd');
    const found = await execa('grep', ['-aom1', 'registry-1[.][a-z]*[.]io', dockerd]);
    const [registry] = found.stdout.split('\n');
    await this.#asRoot('ip', 'link', 'set', 'lo', 'up');
    // A rootless engine has its bridge and its loopback address in a namespace of its own.
    if (kind === 'rootless') await this.#asRoot('ip', 'address', 'add', GATEWAY, 'dev', 'lo');
    const address = kind === 'rootless' ? GATEWAY : '127.0.0.1';
    await this.#replaceInEtc('hosts', `127.0.0.1 localhost ${hostname()}\n${address} ${registry}\n`);
    await this.#replaceInEtc('resolv.conf', `nameserver ${GATEWAY}\n`);

    const key = join(this.#folder, 'key.pem');
    const cert = join(this.#folder, 'cert.pem');
    await execa`openssl req -x509 -noenc -subj /CN=rig -addext ${`subjectAltName=DNS:${registry}`} -keyout ${key} -out ${cert}`;
    const serve =
      (what: 'serveImage' | 'servePackage'): RequestListener =>
      (request, response) =>
        this.internet[what](request, response).catch(() => response.destroy());
    const tls = { key: await readFile(key), cert: await readFile(cert) };
    await this.#listen(443, createTlsServer(tls, serve('serveImage')));
    await this.#listen(80, createServer(serve('servePackage')));
    const proxy = createServer(serve('servePackage'));
    // Wherever a tunnel is meant to lead, it ends at the index.
    proxy.on('connect', (_request, socket) => {
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      proxy.emit('connection', socket);
    });
    await this.#listen(PROXY_PORT, proxy);
  }

  async #listen(port: number, server: Server): Promise<void> {
    this.#servers.push(server.listen(await this.#openInside(`net.createServer().listen(${port})`)));
  }

  /** Its address exists only once the engine has started. */
  async #startNameServer(): Promise<void> {
    this.#nameServer = await this.#openInside<Socket>(`dgram.createSocket('udp4').bind(53, '${GATEWAY}')`);
    serveNames(this.#nameServer);
  }

  /**
   * A process inside opens a port and hands it over, so that the server runs here, where tests control it.
   * @param expression JavaScript that opens it
   */
  async #openInside<T>(expression: string): Promise<T> {
    const code = `const socket = ${expression}.on('listening', () => process.send('', socket))`;
    const opener = spawn('nsenter', [...this.#namespaces(), process.execPath, '-e', code], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    const [, socket] = await once(opener, 'message');
    opener.kill();
    return socket;
  }

  async #startEngine(kind: EngineKind): Promise<void> {
    const log = join(this.#folder, 'engine.log');
    const command = kind === 'rootless' ? await this.#rootlessEngine() : await this.#rootEngine(kind);
    const current = `${TOOLS_INSIDE}/engine/usr`;
    const folders = kind === '20.10' ? [] : [`${current}/sbin`, `${current}/bin`];
    if (kind === '29') folders.unshift(`${TOOLS_INSIDE}/engine-${MOBY.engine}`);
    const PATH = [...folders, SYSTEM_PATH].join(':');
    const engine = execa('nsenter', [...this.#namespaces(), ...command], {
      env: { PATH, SSL_CERT_FILE: join(this.#folder, 'cert.pem') },
      extendEnv: false,
      stderr: { file: log },
      buffer: false,
      forceKillAfterDelay: 60_000,
      reject: false,
    });
    this.#stopEngine = async () => {
      engine.kill('SIGTERM');
      await engine;
    };
    const responds = async () => !(await this.run(['docker', 'version'])).failed;
    await until(responds, { withinMs: 90_000, everyMs: 200, what: 'the engine' }).catch(async () => {
      throw new Error(`The rig's engine didn't start:\n${await readFile(log, 'utf8')}`);
    });
  }

  /**
   * Writes the settings for an engine that runs as root.
   * @returns the command that starts it
   */
  async #rootEngine(kind: EngineKind): Promise<string[]> {
    const settings = join(this.#folder, 'daemon.json');
    await writeFile(
      settings,
      JSON.stringify({
        features: { 'containerd-snapshotter': kind === 'containerd store' || kind === '29' },
        'data-root': join(this.#folder, 'data'),
        group: String(LEARNER),
        bip: `${GATEWAY}/24`,
        ip6tables: false,
      }),
    );
    return ['dockerd', '--config-file', settings];
  }

  /**
   * Sets up what a rootless engine needs: subordinate ids, a TUN device, a runtime folder, and a Docker context.
   * @returns the command that starts it
   */
  async #rootlessEngine(): Promise<string[]> {
    for (const name of ['subuid', 'subgid']) await this.#replaceInEtc(name, 'learner:100000:65536\n');
    await this.#asRoot('mount', '-t', 'tmpfs', 'none', '/dev/net');
    await this.#asRoot('mknod', '--mode=666', '/dev/net/tun', 'c', '10', '200');
    await this.#asRoot('install', '--directory', `--owner=${LEARNER}`, RUNTIME_FOLDER);
    const host = `host=unix://${RUNTIME_FOLDER}/docker.sock`;
    await this.run(['docker', 'context', 'create', 'rootless', '--docker', host]);
    await this.run(['docker', 'context', 'use', 'rootless']);
    const variables = [`HOME=${this.home}`, `XDG_RUNTIME_DIR=${RUNTIME_FOLDER}`];
    const script = `${TOOLS_INSIDE}/engine/usr/share/docker.io/contrib/dockerd-rootless.sh`;
    return [...AS_LEARNER, 'env', ...variables, script, '--ip6tables=false'];
  }

  async #replaceInEtc(name: string, text: string): Promise<void> {
    const file = join(this.#folder, name);
    await writeFile(file, text);
    await chmod(file, 0o644);
    await this.#asRoot('mount', '--bind', file, `/etc/${name}`);
  }

  #asRoot(...words: string[]): Promise<{ stdout: string }> {
    return execa('nsenter', [...this.#namespaces(), ...words]);
  }

  #namespaces(): string[] {
    return [`--target=${this.#holder.pid}`, '--net', '--mount'];
  }
}
