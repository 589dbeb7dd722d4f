/** The docker command's own settings. The engine doesn't know them, so each client has to pass them on. */
import { join } from 'node:path';
import { readJson } from '../../machine/files/files.ts';
import { homeFolder } from '../../machine/this-user.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The parts of `config.json` that dsc uses (docker-config-json(5)). */
export interface ClientConfig {
  currentContext?: string;
  /** By registry. `auth` is `user:password`, in base64. */
  auths?: Record<string, { auth?: string; identitytoken?: string }>;
  /** The helper that stores passwords, unless `credHelpers` names another for a registry. */
  credsStore?: string;
  credHelpers?: Record<string, string>;
  /** By the engine's address, or `default`. */
  proxies?: Record<string, Record<string, string>>;
}

export function configFolder(environment: Environment): string {
  return environment.DOCKER_CONFIG || join(homeFolder(environment) ?? '/', '.docker');
}

/** Like the docker command, this ignores a missing or damaged file. */
export async function readClientConfig(environment: Environment): Promise<ClientConfig> {
  return (await readJson<ClientConfig>(join(configFolder(environment), 'config.json'), Boolean)) ?? {};
}
