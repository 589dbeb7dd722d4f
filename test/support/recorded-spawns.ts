import type { SpawnOptions } from 'node:child_process';
import { vi } from 'vitest';

/**
 * Replaces `node:child_process`. Only root can switch users, so this records what dsc asks for, and then runs it as the
 * test's own user.
 */
export function recordedSpawns(real: typeof import('node:child_process')) {
  const asThisUser = ({ uid, gid, ...options }: SpawnOptions = {}) => options;
  return {
    ...real,
    spawn: vi.fn((program, args, options) => real.spawn(program, args, asThisUser(options))),
    spawnSync: () => ({ status: 0 }),
    execFileSync: vi.fn((program, args, options) => real.execFileSync(program, args, asThisUser(options))),
    fork: vi.fn(real.fork),
  };
}
