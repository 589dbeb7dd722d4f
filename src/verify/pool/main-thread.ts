/**
 * The main thread starts all processes that the other threads need. Only the thread that started a process can reap it,
 * so the child of a thread that has been terminated would stay a zombie until dsc exits.
 */
import { MessageChannel, type MessagePort, workerData } from 'node:worker_threads';
import type { buildLibrary } from '../../simulator/node/program.ts';
import type { spawnInterpreter } from '../../simulator/python/interpreter.ts';

/** What a thread can ask the main thread to do. */
interface Procedures {
  /** It starts esbuild. */
  buildLibrary: typeof buildLibrary;
  spawnInterpreter: typeof spawnInterpreter;
}

interface Call {
  name: keyof Procedures;
  args: unknown[];
  replyTo: MessagePort;
}

type Reply = { result: unknown } | { error: unknown };

const PROCEDURES: Procedures = {
  buildLibrary: async (...args) => (await import('../../simulator/node/program.ts')).buildLibrary(...args),
  spawnInterpreter: async (...args) =>
    (await import('../../simulator/python/interpreter.ts')).spawnInterpreter(...args),
};

/** Serves one thread's calls, until it ends. @returns the port to give to that thread */
export function serveCalls(): MessagePort {
  const { port1, port2 } = new MessageChannel();
  port1.on('message', async ({ name, args, replyTo }: Call) => {
    const running: Promise<unknown> = Reflect.apply(PROCEDURES[name], undefined, args);
    const reply: Reply = await running.then(
      (result) => ({ result }),
      (error) => ({ error }),
    );
    replyTo.postMessage(reply);
  });
  return port2;
}

/** For code in a `Thread`: a function that runs in the main thread. */
export function inMainThread<Name extends keyof Procedures>(name: Name): Procedures[Name] {
  const port: MessagePort = workerData.mainThread;
  const call = async (...args: unknown[]) => {
    const { port1, port2 } = new MessageChannel();
    port.postMessage({ name, args, replyTo: port2 } satisfies Call, [port2]);
    const reply = await new Promise<Reply>((resolve) => port1.once('message', resolve));
    port1.close();
    if ('error' in reply) throw reply.error;
    return reply.result;
  };
  return call as Procedures[Name];
}
