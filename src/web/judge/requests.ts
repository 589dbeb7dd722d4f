/** The worker that a page talks to. It does what the main thread of `dsc verify --simulated` does. */
import { loadLesson } from '../../course/lessons/sessions.ts';
import { Queue } from '../../machine/queue.ts';
import { eventsOf } from '../../observe/recording/simulated-run.ts';
import { conclude } from '../../verify/decide.ts';
import { loadFunctions } from '../../verify/functions/load-functions.ts';
import { sameName } from '../../verify/functions/names.ts';
import { loadChecks } from '../../verify/load-checks.ts';
import type { JobResult } from '../../verify/pool/jobs.ts';
import { type Code, prepareCode } from '../../verify/pool/prepare.ts';
import { Workers } from '../../verify/pool/workers.ts';
import { findDamage } from '../../verify/virtual/damage.ts';
import { Reference } from '../../verify/virtual/reference.ts';
import { unlessAborted, verifySimulated } from '../../verify/virtual/virtual-act.ts';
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
import { downloads, PageThread } from './threads.ts';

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

  async verify({ session, language, seed, first = '' }, run) {
    const all = await loadFunctions(session, language);
    const functions = [...new Set([...all.filter(({ id }) => sameName(id, first)), ...all])];
    const wanted = { functions, checks: await loadChecks(session), whole: true, onlySimulated: true };
    const [workers, reference] = [new Workers(PAGE), new Reference(PAGE)];
    let failed: JobResult | undefined;
    const onRecording = (recorded: JobResult) => {
      failed = recorded;
    };
    try {
      const virtual = await verifySimulated({
        ...run,
        ...wanted,
        workers,
        reference,
        seed,
        all: false,
        onRecording,
      });
      return { result: conclude(wanted, virtual, undefined), ...(failed && { run: replayOf(failed, run) }) };
    } finally {
      await Promise.all([workers.close(), reference.close()]);
    }
  },

  async damage({ name, seed }, run) {
    const damage = await findDamage({ ...run, name, seed }, PAGE);
    if (typeof damage === 'string') return undefined;
    return {
      sentence: damage.sentence,
      check: damage.result.results[0]!,
      run: replayOf(damage.failed!, run),
    };
  },
};

function replayOf({ events, recording }: JobResult, code: Code) {
  const { output, messages } = recording!;
  const services = [
    ...new Set([...Object.keys(output), ...messages.flatMap(({ from, to }) => [from, to])]),
  ].sort();
  return eventsOf({ ...code, services, events, recording: recording! });
}

const queue = new Queue();
const running = new Map<number, AbortController>();
const send = (message: FromJudge) => postMessage(message);

export function take(message: ToJudge): void {
  const { id } = message;
  if (message.name === 'cancel') return void running.get(id)?.abort();
  const { session, language, files } = message.request as ReadersCode;
  const { signal } = running.set(id, new AbortController()).get(id)!;
  const onEvent = (progress: Progress) => send({ id, progress });
  const onLoading = (share: number) => onEvent({ type: 'loading', share });
  downloads.on('loading', onLoading);
  void queue.run(async () => {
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
      running.delete(id);
      downloads.off('loading', onLoading);
    }
  });
}
