import { brief } from '../shared/brief.ts';
import { KeyValues } from '../store/key-values.ts';
import { NODES } from '../store/nodes.ts';

/** The store's features that only session 3 has: owners, the ring, and conflicts. */
export class Store extends KeyValues {
  /** Asks a node for a key's owners. */
  async owners(node: string, key: string): Promise<string[]> {
    const response = await this.trial.node(node).call('GET', `/_owner/${encodeURIComponent(key)}`);
    this.trial.expectStatus(response, 200, `GET /_owner/${key} at ${node}`);
    this.trial.expect(Array.isArray(response.body?.owners), {
      expected: `GET /_owner/${key} returns {"owners":[...]}`,
      seen: brief(response.body),
    });
    return response.body.owners;
  }

  /** Lists the keys that are stored on a node itself. */
  async localKeys(node: string): Promise<Set<string>> {
    const response = await this.trial.node(node).call('GET', '/_local');
    this.trial.expectStatus(response, 200, `GET /_local at ${node}`);
    return new Set(keysIn(response.body));
  }

  async changeRing(node: string, nodes: readonly string[]): Promise<number> {
    const timeoutMs = this.trial.patience(20_000);
    const response = await this.trial.node(node).call('PUT', '/_ring', { nodes }, { timeoutMs });
    const what = `PUT /_ring of ${nodes.join(', ')} at ${node}`;
    this.trial.expectStatus(response, 200, what);
    this.trial.expect(Number.isInteger(response.body?.moved) && response.body.moved >= 0, {
      expected: `${what} returns {"moved": <how many keys>}`,
      seen: brief(response.body),
    });
    return response.body.moved;
  }

  /** Asks a node which writes have lost to another write. */
  async conflicts(node: string): Promise<{ key: string; kept: unknown; lost: unknown }[]> {
    const response = await this.trial.node(node).call('GET', '/_conflicts');
    this.trial.expectStatus(response, 200, `GET /_conflicts at ${node}`);
    this.trial.expect(Array.isArray(response.body), {
      expected: 'GET /_conflicts returns a list',
      seen: brief(response.body),
    });
    return response.body;
  }

  /** Waits until every node returns this value at the same time. `expected` is the promise. */
  async expectAgreement(key: string, value: string, expected: string): Promise<void> {
    let seen = '';
    await this.trial.eventually(
      expected,
      async () => {
        for (const node of NODES) {
          const response = await this.get(node, key);
          seen = `${node} returns ${response.status} ${brief(response.body?.value)}`;
          if (response.status !== 200 || response.body.value !== value) return false;
        }
        return true;
      },
      { seen: () => seen, damage: `the nodes never agree that ${key} is ${brief(value)}` },
    );
  }
}

/**
 * `/_local` may be a list of keys or entries, or an object by key. The contract only says that it contains
 * the keys stored on this node.
 */
function keysIn(body: any): string[] {
  const list = Array.isArray(body) ? body : (body?.keys ?? body?.entries ?? body ?? {});
  if (!Array.isArray(list)) return Object.keys(list);
  return list.map((each) => (typeof each === 'string' ? each : String(each?.key)));
}
