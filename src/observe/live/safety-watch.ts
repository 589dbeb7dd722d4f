import * as v from 'valibot';
import { rethrowIfBug } from '../../machine/bugs.ts';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { readCache } from '../../machine/files/json-file.ts';
import { Queue } from '../../machine/queue.ts';
import type { Stack } from '../../stack/stack.ts';
import { type NodeHistory, violationsFile } from '../../stack/stack-record.ts';
import { SAFETY_RULES } from '../../systems/claims.ts';
import type { SafetyViolation } from '../model/events.ts';
import { type Answers, SafetyRecord } from '../model/safety-record.ts';

const SavedSchema = v.array(v.object({ rule: v.picklist(SAFETY_RULES), text: v.string(), at: v.number() }));

/** What any screen has proved about a stack's nodes, unless all of them have been restarted since. */
export async function savedViolations(stack: Stack): Promise<SafetyViolation[]> {
  const history = await stack.history();
  return history ? readSaved(stack, history) : [];
}

async function readSaved(stack: Stack, history: NodeHistory): Promise<SafetyViolation[]> {
  const saved = (await readCache(violationsFile(stack.home), SavedSchema)) ?? [];
  return saved.filter((violation) => isCurrent(violation, stack, history));
}

function isCurrent({ at }: SafetyViolation, { services }: Stack, { startedAt }: NodeHistory): boolean {
  return services.some((node) => (startedAt[node] ?? 0) <= at);
}

/** Whether a node has been started or wiped since a moment, epoch ms. An answer from then might be from other data. */
export function hasChangedSince(at: number, node: string, { startedAt, wipedAt }: NodeHistory): boolean {
  const changedAt = Math.max(startedAt[node] ?? 0, wipedAt[node] ?? 0);
  // If the clock was set back, an old change seems to be in the future.
  return changedAt >= at && changedAt <= Date.now();
}

/** Looks for safety violations in what live nodes say, and shares them with other screens through a file. */
export class SafetyWatch {
  readonly #stack: Stack;
  readonly #record: SafetyRecord;
  readonly #turns = new Queue();
  /** The versions of the code that has made the claims in the record, as JSON. */
  #code = '';
  /** The latest answers of nodes that were started by hand. */
  readonly #latest: Answers = {};

  constructor(stack: Stack, system: string) {
    this.#stack = stack;
    this.#record = new SafetyRecord({ system, services: stack.services });
  }

  /**
   * Compares answers with earlier ones.
   * @param at no later than when the nodes gave them, epoch ms
   * @returns all violations that are to be shown now
   */
  add(answers: Answers, at: number): Promise<SafetyViolation[]> {
    return this.#turns.run(async () =>
      this.#stack.isByHand ? this.#compareLatest(answers, at) : this.#compareAll(answers, at),
    );
  }

  /** dsc doesn't learn when such nodes are wiped, so only answers from one poll can be compared. */
  #compareLatest(answers: Answers, at: number): SafetyViolation[] {
    const earlier = this.#record.violations;
    this.#record.forget();
    this.#record.add(Object.assign(this.#latest, answers), at);
    const { violations } = this.#record;
    this.#record.violations = violations.map((now) => earlier.find(({ rule }) => rule === now.rule) ?? now);
    return this.#record.violations;
  }

  async #compareAll({ nodes = [], view }: Answers, at: number): Promise<SafetyViolation[]> {
    const stack = this.#stack;
    const record = this.#record;
    const history = await stack.history();
    if (!history) return [];
    // What a bug has claimed isn't held against its fix.
    const code = JSON.stringify(history.code);
    const standing = record.violations.filter((violation) => isCurrent(violation, stack, history));
    if (code !== this.#code) record.forget();
    this.#code = code;
    const saved = await readSaved(stack, history);
    // The claims that led to a violation go, or they would prove it again after a restart.
    for (const { rule } of [...record.violations, ...saved]) record.forget(rule);
    record.violations = [
      ...saved,
      ...standing.filter(({ rule }) => !saved.some((other) => other.rule === rule)),
    ];

    const known = record.violations.length;
    record.add(
      { nodes: nodes.filter(({ name }) => !hasChangedSince(at, name, history)), view },
      at,
      history.wipedAt,
    );
    // `docker compose down -v` wipes nodes without a record.
    if (record.violations.length > known && (await stack.isReplacedByHand())) record.forget();
    // If two screens write at once, both take the file's words next time. If it can't be written, this one still knows.
    if (record.violations.length > saved.length)
      await atomicWrite(violationsFile(stack.home), JSON.stringify(record.violations)).catch(rethrowIfBug);
    return [...record.violations];
  }
}
