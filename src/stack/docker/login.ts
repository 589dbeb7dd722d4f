import { execa } from 'execa';
import { type Environment, readClientConfig } from './client-config.ts';

/** What the engine needs in order to log in to a registry. */
export type Login = { serveraddress: string } & (
  | { username: string; password: string }
  | { identitytoken: string }
);

/** The key under which `docker login` stores the account for images that name no registry. */
const DEFAULT_SERVER = 'https://index.docker.io/v1/';

/** How long to wait for a credential helper, which might ask the user for permission, ms. */
const HELPER_WITHIN_MS = 60_000;

/** The registry that an image's name begins with. Undefined for the default one. */
export function registryOf(image: string): string | undefined {
  const [first = '', ...rest] = image.split('/');
  const isHost = rest.length > 0 && /[.:]|^localhost$/.test(first);
  return isHost && !/^(index\.)?docker\.io$/.test(first) ? first : undefined;
}

/** What `docker login` has stored for an image's registry. Undefined if there's nothing, or it can't be read. */
export async function findLogin(
  image: string,
  environment: Environment,
  signal?: AbortSignal,
): Promise<Login | undefined> {
  const serveraddress = registryOf(image) ?? DEFAULT_SERVER;
  const { credHelpers, credsStore, auths } = await readClientConfig(environment);
  const helper = credHelpers?.[serveraddress] ?? credsStore;
  if (helper) return askHelper(helper, serveraddress, environment, signal);

  const [, entry] =
    Object.entries(auths ?? {}).find(([server]) => hostOf(server) === hostOf(serveraddress)) ?? [];
  if (entry?.identitytoken) return { serveraddress, identitytoken: entry.identitytoken };
  if (!entry?.auth) return undefined;
  const [username = '', ...password] = Buffer.from(entry.auth, 'base64').toString().split(':');
  return { serveraddress, username, password: password.join(':') };
}

/** Docker Desktop keeps passwords in the system's keychain, behind such a helper. */
async function askHelper(
  helper: string,
  serveraddress: string,
  env: Environment,
  signal: AbortSignal | undefined,
): Promise<Login | undefined> {
  const options = {
    input: serveraddress,
    env,
    timeout: HELPER_WITHIN_MS,
    ...(signal && { cancelSignal: signal }),
  };
  try {
    const { stdout } = await execa(`docker-credential-${helper}`, ['get'], options);
    const { Username, Secret } = JSON.parse(stdout) as { Username: string; Secret: string };
    if (!Secret) return undefined;
    if (Username === '<token>') return { serveraddress, identitytoken: Secret };
    return { serveraddress, username: Username, password: Secret };
  } catch {
    // A helper also fails if nobody has logged in.
    return undefined;
  }
}

function hostOf(server: string): string {
  return server.replace(/^https?:\/\//, '').replace(/\/.*/, '');
}
