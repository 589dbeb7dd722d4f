import { type ClusterModel, type NodeFault, possibleFaults } from '../../observe/model/cluster-model.ts';

/** A key, what it does, and its action in `dsc chaos`. Keys for the screen itself have no action. */
export interface NodeKey {
  key: string;
  does: string;
  fault?: { name: string; args: string[] };
}

const KEYS: Record<NodeFault, string> = { kill: 'k', pause: 'p', isolate: 'i', resume: 'u', restart: 'r' };

/**
 * The keys that make sense now.
 * @param selected the node that they apply to
 */
export function validKeys(model: ClusterModel, selected: string | undefined): NodeKey[] {
  const { nodes, faults } = model;
  const node = nodes.find(({ name }) => name === selected);
  const keys: NodeKey[] = (node ? possibleFaults(model, node) : []).map((name) => {
    const args = [node!.name];
    return { key: KEYS[name], does: `${name} ${args}`, fault: { name, args } };
  });
  if (faults.some(({ kind }) => kind !== 'kill')) {
    keys.push({ key: 'h', does: 'heal', fault: { name: 'heal', args: [] } });
  }
  if (nodes.length > 1) keys.push({ key: '↑↓', does: 'node' });
  // In a narrow terminal, the last ones are cut off.
  return [{ key: 'q', does: 'quit' }, ...keys];
}
