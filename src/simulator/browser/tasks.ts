/** Runs a function as soon as everything that the current task has triggered is done. */
export const afterThisTask: (run: () => void) => void =
  // Node has a quicker way, which doesn't keep the process from ending.
  globalThis.setImmediate ?? taskQueue();

function taskQueue(): (run: () => void) => void {
  const { port1, port2 } = new MessageChannel();
  const waiting: (() => void)[] = [];
  port1.onmessage = () => waiting.shift()!();
  return (run) => {
    waiting.push(run);
    port2.postMessage(undefined);
  };
}
