/** Runs code in a task of its own: after the browser has finished all promises, and reported those that weren't handled. */

/** WebKit sends every message of a channel through another process, and a session takes tens of thousands of tasks. */
const HAS_SLOW_CHANNELS = /AppleWebKit/.test(navigator.userAgent) && !/Chrome\//.test(navigator.userAgent);

/** @returns a function that schedules one call of `run` */
export const nextTask: (run: () => void) => () => void = HAS_SLOW_CHANNELS ? afterRejections : afterMessage;

function afterMessage(run: () => void): () => void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = run;
  return () => port2.postMessage(undefined);
}

/**
 * A browser reports unhandled rejections in a task, so this causes one. Those of the reader's code can come later in
 * the same task, and have to be reported first, so it takes a second one. (HTML Standard, "Unhandled promise rejections")
 */
function afterRejections(run: () => void): () => void {
  const first = Symbol('first task');
  const second = Symbol('second task');
  addEventListener('unhandledrejection', (event) => {
    if (event.reason !== first && event.reason !== second) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.reason === first) void Promise.reject(second);
    else run();
  });
  return () => void Promise.reject(first);
}
