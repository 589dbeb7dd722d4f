import type { CheckContext } from '../../src/verify/authoring.ts';

/** The latest version of each key that one client has seen. It must never see an older one again. */
export class SessionGuarantees {
  readonly #context: CheckContext;
  readonly #client: string;
  readonly #written = new Map<string, number>();
  readonly #read = new Map<string, number>();

  constructor(context: CheckContext, client: string) {
    this.#context = context;
    this.#client = client;
  }

  wrote(key: string, version: number): void {
    this.#written.set(key, Math.max(version, this.#written.get(key) ?? 0));
  }

  /**
   * Checks a read against what this client wrote (read your writes) and read (monotonic reads) before.
   *
   * @param where the node and level, for the explanation
   */
  read(key: string, version: number, where: string): void {
    const written = this.#written.get(key) ?? 0;
    this.#context.expect(version >= written, {
      expected: `${this.#client} reads its own write: ${key} with version ${written} or later`,
      seen: `version ${version}, ${where}`,
      impact: `a client writes version ${written} of ${key}, and then reads the older version ${version}`,
      about: { values: [key] },
      conclusive: true,
    });
    const read = this.#read.get(key) ?? 0;
    this.#context.expect(version >= read, {
      expected: `${this.#client} never goes back: after version ${read} of ${key}, every read returns that or a later one`,
      impact: `a client reads version ${read} of ${key}, and then the older version ${version}`,
      seen: `version ${version}, ${where}`,
      about: { values: [key] },
      conclusive: true,
    });
    this.#read.set(key, version);
  }
}
