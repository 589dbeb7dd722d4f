/** A stack's background process: the proxy between its nodes, and the reaper. */
import '../proxy/main.ts';

// Imported after the proxy has started, because a new stack waits only for the proxy.
const { runReaper } = await import('./reaper.ts');
await runReaper(process.argv[2]!);
