import type { ComposeModel } from '../../stack/compose/model.ts';
import type { Check } from '../check.ts';

/** The check and its cluster, with as many nodes as this seed chooses. */
export function sized(
  check: Check,
  seed: number,
  model: ComposeModel,
): { check: Check; model: ComposeModel } {
  if (!check.sizes) return { check, model };
  const cluster = withNodes(model, check.sizes[seed % check.sizes.length]!);
  return { check: { ...check, services: cluster.services.map(({ name }) => name) }, model: cluster };
}

/** The same cluster with `count` nodes: `node1`, `node2`, and so on. Each has all the others as its peers. */
export function withNodes(model: ComposeModel, count: number): ComposeModel {
  const like = model.services[0]!;
  const names = Array.from({ length: count }, (_, index) => `node${index + 1}`);
  const services = names.map((name) => {
    const peers = names.filter((other) => other !== name);
    const PEERS = peers.map((peer) => `${peer}=http://${peer}:${like.environment.PORT}`).join(',');
    return { ...like, name, environment: { ...like.environment, NODE_ID: name, PEERS } };
  });
  return { ...model, services };
}
