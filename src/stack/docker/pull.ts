import type { Report } from '../runtime.ts';
import type { DockerEngine } from './engine.ts';
import { DockerProblem, messageOf, statusOf } from './errors.ts';
import { hasImage } from './listing.ts';
import { findLogin, type Login, registryOf } from './login.ts';
import { type EngineMessage, OperationFailed, readMessages } from './messages.ts';
import { MADE_BY_DSC } from './names.ts';

/** How long a pull can stand still before dsc gives up, ms. The engine itself would wait forever. */
const STALLED_AFTER_MS = 120_000;

/** Without a terminal, each report of progress is another line. So they're at least this far apart, ms. */
const REPORT_EVERY_MS = 1_000;

/** The engine works, but it couldn't get an image. */
export class PullFailed extends DockerProblem {
  constructor(image: string, reason: { why: string; fix: string }) {
    super(`The image ${image} couldn't be pulled.`, { code: 'docker-pull', ...reason });
  }
}

/**
 * Pulls an image if the engine doesn't have it.
 * @throws DockerProblem; the signal's reason
 */
export async function requireImage(
  engine: DockerEngine,
  name: string,
  report: Report,
  signal?: AbortSignal,
): Promise<void> {
  if (await hasImage(engine, name)) return;
  if (!MADE_BY_DSC.test(name)) return pullImage(engine, name, report, signal);
  throw new DockerProblem(`The image ${name} has been removed.`, {
    code: 'docker-no-image',
    fix: 'dsc start makes it again.',
  });
}

/**
 * Pulls an image, with the account of `docker login`, and reports how many MB have arrived.
 * @throws PullFailed; the signal's reason
 */
async function pullImage(
  engine: DockerEngine,
  image: string,
  report: Report,
  signal?: AbortSignal,
): Promise<void> {
  if (process.env.DSC_OFFLINE) {
    throw new PullFailed(image, { why: 'Downloads are turned off.', fix: 'Unset DSC_OFFLINE.' });
  }
  report(`pulling ${image}`);
  const login = await findLogin(image, process.env, signal);
  const stalled = new AbortController();
  using stallTimer = setTimeout(() => stalled.abort(), STALLED_AFTER_MS);
  const progress = new PullProgress();
  const showProgress = () => report(`pulling ${image}${progress.describe()}`);
  using _reportTimer = setInterval(showProgress, REPORT_EVERY_MS);
  try {
    const response = await engine.docker.createImage({
      // Without a tag, the engine would pull every version.
      fromImage: /[:@][^/]*$/.test(image) ? image : `${image}:latest`,
      authconfig: login,
      abortSignal: AbortSignal.any(signal ? [signal, stalled.signal] : [stalled.signal]),
    });
    for await (const message of readMessages(response)) {
      if (progress.update(message)) stallTimer.refresh();
    }
    showProgress();
  } catch (error) {
    signal?.throwIfAborted();
    if (stalled.signal.aborted) {
      const why = `Nothing has arrived for ${STALLED_AFTER_MS / 60_000} minutes.`;
      throw new PullFailed(image, { why, fix: 'Check your network.' });
    }
    if (!(error instanceof OperationFailed) && statusOf(error) === undefined) throw error;
    throw new PullFailed(image, explain(messageOf(error as Error), image, login));
  }
}

/** Engines don't pass the registry's status on, so it has to be found in their words. */
function explain(said: string, image: string, login: Login | undefined): { why: string; fix: string } {
  const logIn = `docker login ${registryOf(image) ?? ''}`.trim();
  if (/too ?many ?requests|rate limit/i.test(said)) {
    const who = login ? 'your account' : 'everyone on your network together';
    return {
      why: `The registry limits how often ${who} can pull, and that limit is used up (429).`,
      fix: login ? 'Try again in a few hours.' : `Run ${logIn} to get a limit of your own.`,
    };
  }
  if (
    /unauthorized|authentication required|authorization failed|access denied|auth credentials/i.test(said)
  ) {
    const what = login ? "didn't accept your login" : 'wants you to log in';
    return { why: `The registry ${what} (401), or has no image with that name.`, fix: `Run ${logIn}.` };
  }
  if (/manifest unknown|not found$|invalid reference/i.test(said)) {
    return { why: 'The registry has no image with that name.', fix: "Check the image's name and its tag." };
  }
  const why = `Docker says: ${said.replace(/\.$/, '')}.`;
  if (/no space left/i.test(said)) return { why, fix: 'docker system prune frees some space.' };
  return { why, fix: "Check your network, and Docker's proxy settings." };
}

/** Adds up the bytes of an image's layers. */
class PullProgress {
  readonly #layers = new Map<string, { current: number; total: number }>();
  readonly #latest = new Map<string, string>();

  /** @returns whether anything has changed, because some engines repeat their messages while nothing arrives */
  update({ id = '', status, progressDetail }: EngineMessage): boolean {
    const { current = 0, total = 0 } = progressDetail ?? {};
    const layer = this.#layers.get(id);
    if (status === 'Downloading' && total > 0) this.#layers.set(id, { current, total });
    if (status === 'Download complete' && layer) layer.current = layer.total;
    const state = `${status} ${current}`;
    const hasChanged = this.#latest.get(id) !== state;
    this.#latest.set(id, state);
    return hasChanged;
  }

  /** ` (12 of 80 MB)`, or nothing until a size is known. */
  describe(): string {
    const layers = [...this.#layers.values()];
    const megabytes = (part: 'current' | 'total') =>
      Math.round(layers.reduce((sum, layer) => sum + layer[part], 0) / 1e6);
    return layers.length === 0 ? '' : ` (${megabytes('current')} of ${megabytes('total')} MB)`;
  }
}
