/** `context` is an absolute path, and `dockerfile` is relative to it. */
export interface Build {
  context: string;
  dockerfile: string;
  args: Record<string, string>;
}

/** A service in a Compose file, with variables and defaults filled in. */
export interface Service {
  name: string;
  /** Missing if the service has an `image`. */
  build?: Build;
  image?: string;
  /** Replaces the image's ENTRYPOINT. */
  entrypoint?: string[];
  /** Arguments for the image's ENTRYPOINT. */
  command: string[];
  environment: Record<string, string>;
  /** At most one. Host port 0 means any free port. */
  ports: { hostIp: string; host: number; container: number }[];
  volumes: { volume: string; target: string }[];
  tmpfs: string[];
  init: boolean;
  readOnly: boolean;
  user?: string;
  capDrop: string[];
  securityOpt: string[];
  memoryBytes?: number;
  pidsLimit?: number;
  stopGraceMs: number;
  profiles: string[];
  labels: Record<string, string>;
}

export interface ComposeModel {
  /** The Compose project's name: lowercase letters, digits, `-`, and `_`. */
  project: string;
  /** Absolute path of the Compose file. */
  file: string;
  /** A hash of the file and the `.env` next to it, which shows whether they've changed. */
  hash: string;
  services: Service[];
  /** Named volumes declared at the top level. */
  volumes: string[];
}

/** The same cluster with `count` nodes, named like the first: `node1`, `node2`, and so on. Each has all the others as its peers. */
export function withNodes(model: ComposeModel, count: number): ComposeModel {
  const like = model.services[0]!;
  const names = Array.from({ length: count }, (_, index) => like.name.replace(/\d*$/, `${index + 1}`));
  const services = names.map((name) => {
    const peers = names.filter((other) => other !== name);
    const PEERS = peers.map((peer) => `${peer}=http://${peer}:${like.environment.PORT}`).join(',');
    return { ...like, name, environment: { ...like.environment, NODE_ID: name, PEERS } };
  });
  return { ...model, services };
}
