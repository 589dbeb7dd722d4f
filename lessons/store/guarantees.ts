import type { CheckContext, Step } from '../../src/verify/authoring.ts';

/** A version, and the step in which the client saw it. */
interface Seen {
  version: number;
  step?: Step;
}

/** The latest version of each key that one client has seen. It must never see an older one again. */
export class SessionGuarantees {
  readonly #context: CheckContext;
  readonly #client: string;
  readonly #written = new Map<string, Seen>();
  readonly #read = new Map<string, Seen>();

  constructor(context: CheckContext, client: string) {
    this.#context = context;
    this.#client = client;
  }

  wrote(key: string, version: number, step: Step): void {
    if (version > (this.#written.get(key)?.version ?? 0)) this.#written.set(key, { version, step });
  }

  /**
   * Checks a read against what this client wrote (read your writes) and read (monotonic reads) before.
   *
   * @param where the node and level, for the explanation
   */
  read(key: string, version: number, where: string, step: Step): void {
    const { version: written, step: write } = this.#written.get(key) ?? { version: 0 };
    this.#context.expect(version >= written, {
      expected: `${this.#client} reads its own write: ${key} with version ${written} or later`,
      seen: `version ${version}, ${where}`,
      impact: `a client writes version ${written} of ${key}, and then reads the older version ${version}`,
      shownBy: [write, step],
      about: { values: [key] },
      conclusive: true,
    });
    const { version: read, step: earlier } = this.#read.get(key) ?? { version: 0 };
    this.#context.expect(version >= read, {
      expected: `${this.#client} never goes back: after version ${read} of ${key}, every read returns that or a later one`,
      impact: `a client reads version ${read} of ${key}, and then the older version ${version}`,
      shownBy: [earlier, step],
      seen: `version ${version}, ${where}`,
      about: { values: [key] },
      conclusive: true,
    });
    this.#read.set(key, { version, step });
  }
}
