/** A stack's background process: the proxy between its nodes, and the keeper. */
import '../proxy/main.ts';

// Imported after the proxy has started, because a new stack waits only for the proxy.
const { keep } = await import('./keeper.ts');
await keep(process.argv[2]!);
