/** A stack's background process: the proxy between its nodes, and the reaper. */
import '../proxy/main.ts';

// Imported after the proxy has started, because a new stack waits only for the proxy.
const { withLock } = await import('../../machine/files/lock.ts');
const { DISKS_LOCK } = await import('./handover.ts');
const { runReaper } = await import('./reaper.ts');
await withLock('.', 'start', () => runReaper(process.argv[2]!), DISKS_LOCK);
