import { dirname } from 'node:path';
import { machineId } from '../../machine/this-machine.ts';
import { userName } from '../../machine/this-user.ts';
import type { ComposeModel, Service } from '../compose/model.ts';

/** Compose uses this label only to recognize containers that very old versions of Compose created. */
const COMPOSE_VERSION = '2.0.0';

/** The default images of the Dockerfiles and Compose files. */
export const OFFICIAL_IMAGES = {
  node: 'node:26-bookworm-slim',
  python: 'python:3.15-slim-bookworm',
  go: 'golang:1.27-bookworm',
} as const;

export type BaseLanguage = keyof typeof OFFICIAL_IMAGES;

/** The base images that dsc makes. No registry has them. */
export const MADE_BY_DSC = /^dsc-(base|packages)-/;

/** Names of Docker objects. Containers, images, and volumes are named as in Compose v2. */
export const names = {
  container: (project: string, service: string) => `${project}-${service}-1`,
  image: (project: string, service: string) => `${project}-${service}`,
  volume: (project: string, volume: string) => `${project}_${volume}`,
  /**
   * The network that the nodes and the proxy share. If they used Compose's own network, the proxy would keep
   * `docker compose down` from removing it.
   */
  network: (project: string) => `${project}-proxy`,
  proxy: (project: string) => `${project}-proxy`,
  /** The volume for Node's compile cache. */
  compiled: (project: string) => `${project}-compiled`,
};

/** Labels for everything that dsc creates. `removeProject` finds objects by these labels, never by name. */
export function dscLabels(project: string, home: string): Record<string, string> {
  return { 'dsc.project': project, 'dsc.owner': `${thisUser()}:${home}` };
}

/**
 * The labels that Compose puts on a container. Without `config-hash` and `oneoff`, `docker compose ps`,
 * `logs`, and `down` wouldn't see the container.
 * @param hash a hash of the container's definition
 */
export function containerLabels(model: ComposeModel, service: Service, hash: string): Record<string, string> {
  return prefixed({
    project: model.project,
    service: service.name,
    'container-number': '1',
    oneoff: 'False',
    'config-hash': hash,
    version: COMPOSE_VERSION,
    'project.working_dir': dirname(model.file),
    'project.config_files': model.file,
  });
}

export const PROJECT_LABEL = 'com.docker.compose.project';
export const SERVICE_LABEL = 'com.docker.compose.service';

/** `node` or `proxy`, on the containers that dsc creates. Images don't have it, so no other container inherits it. */
export const ROLE_LABEL = 'dsc.role';

/** A container's node is named after its service. Further replicas are `worker-2`, `worker-3`, and so on. */
export function nodeName(labels: Readonly<Record<string, string>>): string {
  const number = Number(labels['com.docker.compose.container-number']);
  return number > 1 ? `${labels[SERVICE_LABEL]}-${number}` : labels[SERVICE_LABEL]!;
}

function prefixed(labels: Record<string, string>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(labels).map(([name, value]) => [`com.docker.compose.${name}`, value]),
  );
}

/** Whether dsc created the object with these labels, for this user and on this machine. */
export function ownedByThisUser(labels: Readonly<Record<string, string>>): boolean {
  return labels['dsc.owner']?.startsWith(`${thisUser()}:`) === true;
}

function thisUser(): string {
  return `${userName()}@${machineId()}`;
}
