import { randomUUID } from 'node:crypto';
import type { BareStack } from '../../stack/bare-stack.ts';
import { cutsOf, definitionOf, type Fault, faultFunctions } from '../../stack/faults/fault.ts';
import type { Faults, VirtualFaults } from '../check.ts';
import type { CheckRecord } from './check-record.ts';

/** Formats settings on one line: `ELECTION_MIN_MS=150 ELECTION_MAX_MS=300`. */
export function formatSettings(settings: Readonly<Record<string, string>>): string {
  return Object.entries(settings)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}

/** The faults that a check can inject. Each one is added to the check's record. */
export function recordedFaults(stack: BareStack, record: CheckRecord): Faults {
  const { faults } = stack;
  const inject = async (fault: Fault) => {
    const { words, nodes } = definitionOf(fault);
    const [node, ...others] = nodes(fault);
    const id = randomUUID();
    const cuts = cutsOf(fault, stack.services);
    record.fault(words(fault), others.length === 0 ? node : undefined, { id, kind: fault.kind, cuts });
    if (fault.kind === 'kill') record.stopped.add(fault.node);
    await faults.inject(fault, id);
  };
  return {
    inject,
    ...faultFunctions(inject),
    restart: async (node, options) => {
      const how = [options?.wipe && 'empty data', formatSettings(options?.settings ?? {})].filter(Boolean);
      record.restart(`${node} restarted${how.length > 0 ? ` with ${how.join(' and ')}` : ''}`, node, options);
      record.stopped.add(node);
      await stack.restart(node, options);
      record.stopped.delete(node);
    },
    resume: async (node) => {
      record.fault(`${node} resumed`, node);
      await faults.resume(node);
    },
    heal: async () => {
      record.heal();
      await faults.heal();
    },
  };
}

function roughDuration(ms: number): string {
  if (ms < 2_000) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${Math.round(ms / 1_000)} s`;
  const minutes = Math.round(ms / 60_000);
  return minutes < 120 ? `${minutes} min` : `${Math.round(minutes / 60)} hours`;
}

/** Like `recordedFaults`, for those that only virtual time has. */
export function recordedVirtualFaults(faults: VirtualFaults, record: CheckRecord): VirtualFaults {
  return {
    skip(ms) {
      record.fault(`all machines sleep for ${roughDuration(ms)}`);
      record.skippedMs += ms;
      faults.skip(ms);
    },
    slowDisk(node, ms) {
      record.fault(`${node}'s disk ${ms > 0 ? `takes up to ${Math.round(ms)} ms` : 'is fast again'}`, node);
      faults.slowDisk(node, ms);
    },
    failDisk(node, fails) {
      record.fault(`${node}'s disk ${fails ? 'fails' : 'works again'}`, node);
      if (fails) record.failedDisks.add(node);
      faults.failDisk(node, fails);
    },
    fireElectionTimer(node) {
      record.fault(`${node}'s election timer fires`, node);
      faults.fireElectionTimer(node);
    },
    interruptStart(node) {
      record.fault(`the power can fail again while ${node} starts`, node);
      faults.interruptStart(node);
    },
  };
}
