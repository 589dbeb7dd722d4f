import { nearest } from '../../machine/nearest.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';

/** The words typed after a fault's name, read one by one. */
export class FaultArguments {
  readonly #usage: string;
  readonly #all: readonly string[];
  /** Those that haven't been read yet. */
  readonly #words: string[];
  readonly #nodes: readonly string[];
  readonly #named = new Set<string>();

  /**
   * @param usage what goes after `dsc chaos`: `kill <node>`
   * @param nodes the cluster's nodes
   */
  constructor(usage: string, words: readonly string[], nodes: readonly string[]) {
    this.#usage = usage;
    this.#all = words;
    this.#words = [...words];
    this.#nodes = nodes;
  }

  /** The next node. @throws UserError if there's no node with that name, or no more words */
  node(): string {
    const name = this.optionalNode();
    if (name === undefined) throw this.missing(`Name a node: ${this.#nodes.join(', ')}.`);
    return name;
  }

  /** The next node; undefined if there are no more words, or if the next one is `all`. */
  optionalNode(): string | undefined {
    const name = this.#words.shift();
    return name === undefined || name === 'all' ? undefined : this.#known(name);
  }

  /**
   * The first word that starts with a digit, in any position: `30% node2` and `node2 30%` mean the same
   * thing.
   */
  amount(): string | undefined {
    const at = this.#words.findIndex((word) => /^\d/.test(word));
    return at < 0 ? undefined : this.#words.splice(at, 1)[0];
  }

  /** All remaining words, as groups of nodes: `node1|node2,node3`, or one group per word. */
  groups(): string[][] {
    const words = this.#words.splice(0);
    // In `node1 | node2 node3`, only the bar separates groups.
    const groups = words.includes('|')
      ? words.join(' ').split('|')
      : words.flatMap((word) => word.split('|'));
    return groups.map((group) =>
      group
        .trim()
        .split(/[\s,]+/)
        .map((name) => this.#known(name)),
    );
  }

  /** @throws UserError if there are unread words left */
  end(): void {
    if (this.#words.length === 0) return;
    throw this.#misused('There are too many arguments.', `Left over: ${this.#words.join(' ')}.`);
  }

  /** @param why what's missing */
  missing(why: string): UserError {
    return this.#misused('That fault needs more arguments.', why);
  }

  #known(name: string): string {
    if (!this.#nodes.includes(name)) {
      // A space can slip into a name: `node 1`.
      const next = this.#all[this.#all.indexOf(name) + 1];
      const isSplit = this.#nodes.includes(name + next);
      throw unknownNode(isSplit ? `${name} ${next}` : name, this.#nodes);
    }
    if (this.#named.has(name)) throw this.#misused('Name each node only once.', `${name} appears twice.`);
    this.#named.add(name);
    return name;
  }

  #misused(what: string, why: string): UserError {
    const fix = `dsc chaos ${this.#usage}`;
    return new UserError(what, { code: 'chaos-usage', why, fix, exitCode: ExitCode.usage });
  }
}

/** @param nodes the nodes that exist */
export function unknownNode(name: string, nodes: readonly string[]): UserError {
  // `node4` is no typo for `node1`.
  const sameNumber = nodes.filter((node) => node.replace(/\D/g, '') === name.replace(/\D/g, ''));
  const meant = nearest(name, sameNumber);
  return new UserError(`There's no node called ${name}.${meant ? ` Did you mean ${meant}?` : ''}`, {
    code: 'unknown-node',
    why: `This stack has ${nodes.join(', ')}.`,
    fix: 'dsc status shows the nodes.',
    exitCode: ExitCode.usage,
  });
}
