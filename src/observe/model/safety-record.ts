import {
  type Claim,
  conflictWords,
  leaderClaims,
  type NodeRole,
  type SafetyRule,
} from '../../systems/claims.ts';
import { listWords } from '../../systems/display.ts';
import { type SystemView, systemNamed } from '../../systems/systems.ts';
import type { Cluster, SafetyViolation } from './events.ts';

/** How many terms and indexes are remembered. The one that was last mentioned the longest ago goes first. */
const MAX_CLAIMS = 5_000;

/** What nodes have said at about the same time. */
export interface Answers {
  nodes?: readonly NodeRole[];
  view?: SystemView | undefined;
}

/** When each node's data was last deleted, epoch ms. */
export type WipeTimes = Readonly<Record<string, number>>;

/** What these answers say that has to stay true. */
export function claimsIn(system: string, { nodes = [], view }: Answers): Claim[] {
  const { safety } = systemNamed(system);
  return safety ? [...leaderClaims(nodes), ...(view ? safety.commits(view) : [])] : [];
}

/** Remembers what the nodes have claimed, and finds the first contradiction for each safety rule. */
export class SafetyRecord {
  /** At most one for each rule. */
  violations: SafetyViolation[] = [];
  readonly #cluster: Pick<Cluster, 'system' | 'services'>;
  /** The latest claim about each subject, and when it was made. */
  readonly #claims = new Map<string, { claim: Claim; at: number }>();

  constructor(cluster: Pick<Cluster, 'system' | 'services'>) {
    this.#cluster = cluster;
  }

  /**
   * @param at no later than when the nodes gave these answers, epoch ms
   * @param wipedAt as of a moment after they gave them
   */
  add(answers: Answers, at: number, wipedAt: WipeTimes = {}): void {
    const { system, services } = this.#cluster;
    // Once every disk has been wiped, correct nodes use the same terms and indexes again.
    const allWipedAt = Math.min(...services.map((node) => wipedAt[node] ?? 0));
    const wiped = services.filter((node) => (wipedAt[node] ?? 0) > allWipedAt);
    if (at < allWipedAt) return;
    for (const claim of claimsIn(system, answers)) {
      const { rule } = claim;
      if (this.violations.some((violation) => violation.rule === rule)) continue;
      const key = `${rule} ${claim.subject}`;
      const known = this.#claims.get(key);
      this.#claims.delete(key);
      this.#claims.set(key, { claim, at });
      if (!known || known.at <= allWipedAt || known.claim.value === claim.value) continue;
      this.violations.push({ rule, at, text: conflictWords(known.claim, claim) + wipeWords(wiped) });
    }
    for (const key of this.#claims.keys()) {
      if (this.#claims.size <= MAX_CLAIMS) break;
      this.#claims.delete(key);
    }
  }

  /** Starts over with a rule, or with all of them. Their violations are dropped, too. */
  forget(rule?: SafetyRule): void {
    const isKept = (other: { rule: SafetyRule }) => rule !== undefined && other.rule !== rule;
    this.violations = this.violations.filter(isKept);
    for (const [key, { claim }] of this.#claims) if (!isKept(claim)) this.#claims.delete(key);
  }
}

/** A node that has lost its disk has forgotten its votes and its entries, so even an earlier wipe can be the cause. */
function wipeWords(nodes: readonly string[]): string {
  if (nodes.length === 0) return '';
  return ` The data of ${listWords(nodes)} had been wiped, and after that, even correct code can do this.`;
}
