import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { usualEngineSockets } from '../../machine/engine-sockets.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { readCache } from '../../machine/files/json-file.ts';
import { homeFolder } from '../../machine/this-user.ts';
import { configFolder, type Environment, readClientConfig } from './client-config.ts';

/** Certificates and key, in PEM format. */
interface EngineTls {
  ca?: Buffer;
  cert?: Buffer;
  key?: Buffer;
}

/** Where an engine might be, and which setting says so. */
export interface EngineAddress {
  /** `unix:///var/run/docker.sock`, `tcp://host:2376`, `ssh://user@host`, `npipe:////./pipe/docker_engine`. */
  url: string;
  /** `DOCKER_HOST`, `the context "lab"`; undefined for a default location. */
  source?: string;
  tls?: EngineTls;
}

/** The settings name a context that doesn't exist. */
export interface MissingContext {
  missing: string;
  /** The contexts that exist. */
  present: string[];
  source: string;
}

/**
 * Finds the engine's address the way the docker command does: DOCKER_HOST, DOCKER_CONTEXT, then the current
 * context in config.json. Without any of them, returns the default sockets of Docker, Docker Desktop,
 * rootless Docker, Colima, and Podman.
 */
export async function engineAddresses(
  environment: Environment,
  platform?: NodeJS.Platform,
): Promise<EngineAddress[] | MissingContext> {
  const directory = configFolder(environment);
  if (environment.DOCKER_HOST) return [await fromDockerHost(environment.DOCKER_HOST, environment, directory)];
  const context = environment.DOCKER_CONTEXT || (await readClientConfig(environment)).currentContext;
  if (!context || context === 'default') {
    return usualEngineSockets(homeOf(environment), environment.XDG_RUNTIME_DIR, platform).map((url) => ({
      url,
    }));
  }
  const source = environment.DOCKER_CONTEXT ? 'DOCKER_CONTEXT' : join(directory, 'config.json');
  return fromContext(context, source, directory);
}

async function fromDockerHost(
  host: string,
  environment: Environment,
  directory: string,
): Promise<EngineAddress> {
  const url = host.includes('://') ? host : `tcp://${host}`;
  const address: EngineAddress = { url, source: 'DOCKER_HOST' };
  const secure = Boolean(environment.DOCKER_TLS_VERIFY) || environment.DOCKER_TLS === '1';
  if (!secure) return address;
  return { ...address, tls: await readTls(environment.DOCKER_CERT_PATH || directory) };
}

/** A context's folders are named after the SHA-256 of its name. */
async function fromContext(
  name: string,
  source: string,
  directory: string,
): Promise<EngineAddress[] | MissingContext> {
  const contexts = join(directory, 'contexts');
  const id = createHash('sha256').update(name).digest('hex');
  const meta = await readMeta(contexts, id);
  const url = meta?.Endpoints.docker.Host;
  if (!url) return { missing: name, present: await contextNames(contexts), source };
  const tls = await readTls(join(contexts, 'tls', id, 'docker'));
  const secured = Object.keys(tls).length > 0;
  return [{ url, source: `the Docker context "${name}"`, ...(secured && { tls }) }];
}

const ContextMetaSchema = v.object({
  Name: v.optional(v.string()),
  Endpoints: v.object({ docker: v.object({ Host: v.string() }) }),
});

/** Ignores a damaged file, like the docker command. */
function readMeta(
  contexts: string,
  id: string,
): Promise<v.InferOutput<typeof ContextMetaSchema> | undefined> {
  return readCache(join(contexts, 'meta', id, 'meta.json'), ContextMetaSchema);
}

async function contextNames(contexts: string): Promise<string[]> {
  // These names are only suggestions in an error message.
  const ids = await readdir(join(contexts, 'meta')).catch(() => []);
  const metas = await Promise.all(ids.map((id) => readMeta(contexts, id)));
  return ['default', ...metas.flatMap((meta) => meta?.Name ?? []).sort()];
}

async function readTls(directory: string): Promise<EngineTls> {
  const tls: EngineTls = {};
  for (const part of ['ca', 'cert', 'key'] as const) {
    const content = await readFile(join(directory, `${part}.pem`)).catch(ifMissing(undefined));
    if (content) tls[part] = content;
  }
  return tls;
}

/** For a user without a home folder, returns the root folder, where Docker has no files. */
function homeOf(environment: Environment): string {
  return homeFolder(environment) ?? '/';
}
