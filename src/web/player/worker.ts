import { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { MakePlayback, Playback, PlaybackState } from '../../observe/playback/playback.ts';
import type { CompiledProgram } from '../../simulator/world/program-process.ts';

/** What a page tells the worker: `begin` with a plan and actions, and then the methods of `Playback`. */
export interface Call {
  do: 'begin' | Exclude<keyof Playback, keyof PlaybackState>;
  args: readonly unknown[];
}

/** What the worker replies when a call has ended. */
export interface Reply {
  /** Absent until the run has gone somewhere. */
  state?: PlaybackState;
  /** What has happened in the meantime, in sentences. */
  news: string[];
  error?: Pick<Error, 'name' | 'message'> & { why?: string };
}

/** How often the worker shows that it isn't stuck in the nodes' code, ms. */
const SIGN_OF_LIFE_MS = 500;

/**
 * Runs a cluster for a page. Code that never ends can't freeze the page this way.
 * @param program the nodes' program
 */
export function serve(program: CompiledProgram): void {
  let playback: Playback;
  let news: string[] = [];
  const begin = (...[plan, actions]: Parameters<MakePlayback>) => {
    playback = new ClusterRun(program, plan, actions, (text) => news.push(text));
  };
  const call = async ({ do: what, args }: Call): Promise<Partial<Reply>> => {
    if (what === 'begin') {
      begin(...(args as Parameters<MakePlayback>));
      return {};
    }
    await (playback[what] as (...args: readonly unknown[]) => Promise<void>)(...args);
    return { state: stateOf(playback) };
  };
  self.onmessage = async ({ data }: MessageEvent<Call>) => {
    const result = await call(data).catch(({ name, message, why }) => ({ error: { name, message, why } }));
    self.postMessage({ ...result, news } satisfies Reply);
    news = [];
  };
  setInterval(() => self.postMessage(undefined), SIGN_OF_LIFE_MS);
}

function stateOf({ actions, model, now, furthest, lastStop, isBusy }: Playback): PlaybackState {
  // Only a model's data can be sent.
  return { actions, model: { ...model } as typeof model, now, furthest, lastStop, isBusy };
}
