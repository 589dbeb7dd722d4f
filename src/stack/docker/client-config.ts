/** The docker command's own settings. The engine doesn't know them, so each client has to pass them on. */
import { join } from 'node:path';
import * as v from 'valibot';
import { readCache } from '../../machine/files/json-file.ts';
import { homeFolder } from '../../machine/this-user.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The parts of `config.json` that dsc uses (docker-config-json(5)). */
export type ClientConfig = v.InferOutput<typeof ClientConfigSchema>;

const LoginSchema = v.object({ auth: v.nullish(v.string()), identitytoken: v.nullish(v.string()) });

const ClientConfigSchema = v.object({
  currentContext: v.nullish(v.string()),
  /** By registry. `auth` is `user:password`, in base64. */
  auths: v.nullish(v.record(v.string(), LoginSchema)),
  /** The helper that stores passwords, unless `credHelpers` names another for a registry. */
  credsStore: v.nullish(v.string()),
  credHelpers: v.nullish(v.record(v.string(), v.string())),
  /** By the engine's address, or `default`. */
  proxies: v.nullish(v.record(v.string(), v.record(v.string(), v.string()))),
});

export function configFolder(environment: Environment): string {
  return environment.DOCKER_CONFIG || join(homeFolder(environment) ?? '/', '.docker');
}

/** Like the docker command, this ignores a missing or damaged file. */
export async function readClientConfig(environment: Environment): Promise<ClientConfig> {
  return (await readCache(join(configFolder(environment), 'config.json'), ClientConfigSchema)) ?? {};
}
