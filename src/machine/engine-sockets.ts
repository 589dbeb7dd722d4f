import { join } from 'node:path';

/**
 * Where Docker, Docker Desktop, rootless Docker, Colima, and Podman listen by default, as URLs.
 * @param runtime XDG_RUNTIME_DIR
 */
export function usualEngineSockets(
  home: string,
  runtime: string | undefined,
  platform = process.platform,
): string[] {
  if (platform === 'win32') {
    return ['docker_engine', 'podman-machine-default'].map((pipe) => `npipe:////./pipe/${pipe}`);
  }
  const sockets = [
    '/var/run/docker.sock',
    join(home, '.docker/run/docker.sock'),
    join(home, '.docker/desktop/docker.sock'),
    ...(runtime ? [join(runtime, 'docker.sock')] : []),
    join(home, '.colima/default/docker.sock'),
    ...(runtime ? [join(runtime, 'podman/podman.sock')] : []),
    '/run/podman/podman.sock',
  ];
  return sockets.map((socket) => `unix://${socket}`);
}
