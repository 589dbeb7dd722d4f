import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { type Build, defaultService, type Service } from './model.ts';
import type { ComposeValues } from './values.ts';
import type { ComposeValue } from './yaml.ts';

/** Returns the service's fields that a key sets. */
type Reader = (value: ComposeValue, values: ComposeValues, directory: string) => Partial<Service>;

/** The service keys that dsc supports. Any other key is an error. */
const READERS: Record<string, Reader> = {
  build: (value, values, directory) => ({ build: readBuild(value, values, directory) }),
  image: (value, values) => ({ image: values.text(value) }),
  entrypoint: (value, values) => (value.kind === 'nothing' ? {} : { entrypoint: values.words(value) }),
  command: (value, values) => ({ command: value.kind === 'nothing' ? [] : values.words(value) }),
  environment: (value, values) => ({ environment: values.pairs(value) }),
  ports: (value, values) => ({ ports: readPorts(value, values) }),
  volumes: (value, values) => ({ volumes: readVolumes(value, values) }),
  tmpfs: (value, values) => ({ tmpfs: values.textOrList(value) }),
  // dsc starts all nodes at once, and asks them for /health itself. `dsc start` says so.
  depends_on: () => ({}),
  healthcheck: () => ({}),
  // Behind dsc's proxy, no node looks up another one.
  dns: () => ({}),
  // A crash has to stay visible.
  restart: () => ({}),
  init: (value, values) => ({ init: values.boolean(value) }),
  read_only: (value, values) => ({ readOnly: values.boolean(value) }),
  user: (value, values) => ({ user: values.text(value) }),
  cap_drop: (value, values) => ({ capDrop: values.list(value) }),
  security_opt: (value, values) => ({ securityOpt: values.list(value) }),
  mem_limit: (value, values) => ({ memoryBytes: values.bytes(value) }),
  pids_limit: (value, values) => ({ pidsLimit: values.integer(value) }),
  stop_grace_period: (value, values) => ({ stopGraceMs: values.duration(value) }),
  profiles: (value, values) => ({ profiles: values.list(value) }),
  labels: (value, values) => ({ labels: values.pairs(value) }),
};

/**
 * @param directory the Compose file's directory, for relative paths
 * @throws UserError for keys and values that dsc doesn't support
 */
export function readService(
  name: string,
  value: ComposeValue,
  values: ComposeValues,
  directory: string,
): Service {
  const service = defaultService(name);
  for (const [key, entry] of values.map(value)) {
    if (key.startsWith('x-')) continue;
    const read = Object.hasOwn(READERS, key) ? READERS[key] : undefined;
    if (!read) values.file.fail(entry, `dsc doesn't support \`${key}\` for a service`);
    Object.assign(service, read(entry, values, directory));
  }
  if (!service.build && !service.image) values.file.fail(value, `${name} needs \`build\` or \`image\``);
  return service;
}

function readBuild(value: ComposeValue, values: ComposeValues, directory: string): Build {
  const build = { context: directory, dockerfile: 'Dockerfile', args: {} };
  const folder = (path: string) =>
    path[0] === '~' ? join(homedir(), path.slice(1)) : resolve(directory, path);
  if (value.kind === 'text') return { ...build, context: folder(value.text) };
  for (const [key, entry] of values.map(value)) {
    if (key === 'context') build.context = folder(values.text(entry));
    else if (key === 'dockerfile') build.dockerfile = values.text(entry);
    else if (key === 'args') build.args = values.pairs(entry);
    else values.file.fail(entry, `dsc doesn't support \`${key}\` for a build`);
  }
  return build;
}

/** `8081:8080`, `127.0.0.1:8081:8080`, or `8080` for any free host port (0). */
function readPorts(value: ComposeValue, values: ComposeValues): Service['ports'] {
  const ports = values.list(value, 'scalar').map((text) => {
    const [, hostIp, host, container] =
      /^(?:(?:(\d+\.\d+\.\d+\.\d+):)?(\d+):)?(\d+)(?:\/tcp)?$/.exec(text) ?? [];
    const port = { hostIp: hostIp ?? '', host: Number(host ?? 0), container: Number(container) };
    if (container !== undefined && port.host <= 65_535 && port.container <= 65_535) return port;
    return values.file.fail(value, `dsc doesn't support the port "${text}"; it should look like 8081:8080`);
  });
  if (ports.length > 1) values.file.fail(value, 'dsc supports only one port per service');
  return ports;
}

function readVolumes(value: ComposeValue, values: ComposeValues): Service['volumes'] {
  return values.list(value).map((text) => {
    const [, volume, target] = /^([A-Za-z0-9][\w.-]*):(\/[^:]*)(?::rw)?$/.exec(text) ?? [];
    if (volume !== undefined && target !== undefined) return { volume, target };
    return values.file.fail(value, `dsc supports only named volumes like data:/data, not "${text}"`);
  });
}
