import { responseOf, type Step } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { KeyValues } from '../store/key-values.ts';
import { NODES } from '../store/nodes.ts';

/** The store's features that only session 3 has: owners, the ring, and conflicts. */
export class Store extends KeyValues {
  /** Asks a node for a key's owners. */
  async owners(node: string, key: string): Promise<string[]> {
    const response = await this.context.node(node).call('GET', `/_owner/${encodeURIComponent(key)}`);
    this.context.expectStatus(response, 200, `GET /_owner/${key} at ${node}`);
    this.context.expect(Array.isArray(response.body?.owners), {
      expected: `GET /_owner/${key} returns {"owners":[...]}`,
      seen: brief(response.body),
    });
    return response.body.owners;
  }

  /** Asks a node for the entries that it holds itself, by key. */
  async local(node: string): Promise<Map<string, { value: unknown; version: number }>> {
    const response = await this.context.node(node).call('GET', '/_local');
    this.context.expectStatus(response, 200, `GET /_local at ${node}`);
    const { body } = response;
    this.context.expect(Array.isArray(body) && body.every((entry) => typeof entry?.key === 'string'), {
      expected: `GET /_local at ${node} returns a list of entries, each with a "key"`,
      seen: brief(body),
    });
    return new Map(body.map((entry) => [entry.key, entry]));
  }

  /** The check's last call of `local`, and what it found. */
  lastLocal(node: string, finding: string): Step {
    return responseOf(this.context.lastRequest(node, 'GET /_local'), finding);
  }

  /** Waits until each of these nodes holds this value itself, or with undefined, none. */
  async expectHeld(nodes: readonly string[], key: string, value: string | undefined): Promise<void> {
    for (const node of nodes) {
      let held: { value: unknown } | undefined;
      await this.context.eventually(
        `GET /_local at ${node} ${value ? `lists ${key} with the value "${value}"` : `doesn't list ${key}`}`,
        async () => {
          held = (await this.local(node)).get(key);
          return value ? held?.value === value : !held;
        },
        {
          seen: () => (held ? `it lists ${brief(held)}` : "it doesn't"),
          about: { values: [key] },
          shownBy: () => [this.lastLocal(node, held ? `${key} is ${brief(held.value)}` : `without ${key}`)],
        },
      );
    }
  }

  async changeRing(node: string, nodes: readonly string[]): Promise<number> {
    const timeoutMs = this.context.scaleTimeout(20_000);
    const response = await this.context.node(node).call('PUT', '/_ring', { nodes }, { timeoutMs });
    const what = `PUT /_ring of ${nodes.join(', ')} at ${node}`;
    this.context.expectStatus(response, 200, what);
    this.context.expect(Number.isInteger(response.body?.moved) && response.body.moved >= 0, {
      expected: `${what} returns {"moved": <how many keys>}`,
      seen: brief(response.body),
    });
    return response.body.moved;
  }

  /** Asks a node which writes have lost to another write. */
  async conflicts(node: string): Promise<{ key: string; kept: unknown; lost: unknown }[]> {
    const response = await this.context.node(node).call('GET', '/_conflicts');
    this.context.expectStatus(response, 200, `GET /_conflicts at ${node}`);
    this.context.expect(Array.isArray(response.body), {
      expected: 'GET /_conflicts returns a list',
      seen: brief(response.body),
    });
    return response.body;
  }

  /** Waits until every node returns this value at the same time. `expected` says what should happen. */
  async expectAgreement(key: string, value: string, expected: string): Promise<void> {
    let seen = '';
    let last: Step;
    await this.context.eventually(
      expected,
      async () => {
        for (const node of NODES) {
          const response = await this.get(node, key);
          last = response;
          seen = `${node} returns ${response.status} ${brief(response.body?.value)}`;
          if (response.status !== 200 || response.body.value !== value) return false;
        }
        return true;
      },
      {
        seen: () => seen,
        impact: `the nodes still don't all return ${brief(value)} for ${key}`,
        shownBy: () => [last],
      },
    );
  }
}
