/** The worker that a page talks to. It does what the main thread of `dsc verify --simulated` does. */
import { loadLesson } from '../../course/lessons/sessions.ts';
import { GUIDED } from '../../course/workspace/track.ts';
import { Queue } from '../../machine/queue.ts';
import { eventsOf } from '../../observe/recording/simulated-run.ts';
import type { Plan } from '../../verify/engine.ts';
import { Engine } from '../../verify/engine.ts';
import { sameName } from '../../verify/functions/names.ts';
import type { JobResult } from '../../verify/pool/jobs.ts';
import { type Code, prepareCode } from '../../verify/pool/prepare.ts';
import { Workers } from '../../verify/pool/workers.ts';
import { loadSuite } from '../../verify/suite.ts';
import { findImpact, type Impact } from '../../verify/virtual/impact.ts';
import { unlessAborted } from '../../verify/virtual/virtual-phase.ts';
import { loadPack } from './pack.ts';
import { PAGE, placeCode } from './platform.ts';
import {
  COURSE,
  type FromJudge,
  type Progress,
  type ReadersCode,
  type Requests,
  type ToJudge,
} from './protocol.ts';
import { downloads, isJudging, PageThread } from './threads.ts';

type Handlers = {
  [Name in keyof Requests]: (
    request: Parameters<Requests[Name]>[0],
    run: Code & { signal: AbortSignal; onEvent(progress: Progress): void },
  ) => Promise<ReturnType<Requests[Name]>>;
};

const handlers: Handlers = {
  async warmUp(_, run) {
    const thread = new PageThread();
    await unlessAborted(thread.load(await prepareCode(run, PAGE)), run.signal).finally(() =>
      thread.terminate(),
    );
  },

  async verify({ session, language, seed, first = '', only = false }, run) {
    const suite = await loadSuite(GUIDED, session, language);
    const edited = suite.functions.filter(({ id }) => sameName(id, first));
    const plan: Plan = {
      target: { ...run, track: GUIDED },
      functions: only ? edited : [...new Set([...edited, ...suite.functions])],
      checks: only ? [] : suite.checks,
      whole: !only,
      phases: 'virtual',
      all: false,
      seed,
    };
    const engine = new Engine(PAGE, new Workers(PAGE));
    const { result, failed } = await engine.verify(plan, run).finally(() => engine.close());
    return failed?.recording ? { result, run: replayOf(failed, run) } : { result };
  },

  async impact({ name, seed }, run) {
    const onProgress = (number: number, of: number) => run.onEvent({ type: 'searching', run: number, of });
    const onBroken = ({ sentence }: Impact) => run.onEvent({ type: 'broken', sentence });
    const impact = await findImpact({ ...run, name, seed, onProgress, onBroken }, PAGE);
    if (typeof impact === 'string') return impact;
    return { sentence: impact.sentence, check: impact.check, run: replayOf(impact.failed, run) };
  },
};

function replayOf({ events, recording }: JobResult, code: Code) {
  const { output, messages } = recording!;
  const services = [
    ...new Set([...Object.keys(output), ...messages.flatMap(({ from, to }) => [from, to])]),
  ].sort();
  return eventsOf({ ...code, services, events, recording: recording! });
}

/** How often the page is told that code is still being judged, ms. */
const JUDGING_EVERY_MS = 5_000;

const queue = new Queue();
const running = new Map<number, AbortController>();
let current: number | undefined;
const send = (message: FromJudge) => postMessage(message);

export function handle(message: ToJudge): void {
  const { id } = message;
  if (message.name === 'cancel') {
    running.get(id)?.abort();
    // The current request confirms that itself, once it's out of the way.
    if (id !== current) send({ id, canceled: true });
    return;
  }
  const { session, language, files } = message.request as ReadersCode;
  const cancel = new AbortController();
  running.set(id, cancel);
  const { signal } = cancel;
  const onEvent = (progress: Progress) => send({ id, progress });
  const onLoading = (share: number) => onEvent({ type: 'loading', share });
  downloads.on('loading', onLoading);
  void queue.run(async () => {
    current = id;
    const heartbeat = setInterval(() => isJudging() && send({ id, judging: true }), JUDGING_EVERY_MS);
    try {
      signal.throwIfAborted();
      await loadPack(session);
      const code = placeCode(COURSE, await loadLesson(session), language, Object.entries(files));
      send({
        id,
        result: await handlers[message.name](message.request as never, { ...code, signal, onEvent }),
      });
    } catch (error) {
      if (signal.aborted) return;
      console.error(error);
      send({
        id,
        error: `The checks couldn't run, which says nothing about your code. Check your connection, and try again. (${error})`,
      });
    } finally {
      current = undefined;
      clearInterval(heartbeat);
      if (signal.aborted) send({ id, canceled: true });
      running.delete(id);
      downloads.off('loading', onLoading);
    }
  });
}
