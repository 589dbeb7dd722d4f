import {
  type CheckContext,
  type FakePeerResponse,
  requestOf,
  type Step,
} from '../../src/verify/authoring.ts';
import { below, oneOf, type RandomSource, streamOf } from '../shared/rng.ts';
import { padded, silence, timeoutOf } from '../shared/swarm.ts';
import { type Envelope, Messages } from './messages.ts';
import { NODES, shortTimeouts } from './settings.ts';

const MAX_BYTES = 200_000;
/** How long a failed attempt and its pause can take, ms. */
const FAILURE_MS = Number(shortTimeouts.ATTEMPT_TIMEOUT_MS) + Number(shortTimeouts.BACKOFF_MAX_MS);
/** More than the connection pools of popular HTTP clients allow. */
export const CROWD = 130;
const HOUR_MS = 3_600_000;
/** Ways to make a new id that's easily mistaken for an old one. */
const TWINS = [(id: string) => `${id} `, (id: string) => `x${id}`, (id: string) => id.toUpperCase()];

/** Sends messages and their copies one after another, as a client and as a peer, and knows what each response must be. */
export class MessageModel {
  readonly #context: CheckContext;
  readonly #messages: Messages;
  /** The random numbers of the current step. */
  #rng: RandomSource;
  /** What the nodes have handled since they were last started. */
  #handled: { to: string; envelope: Envelope; reply: unknown }[] = [];
  /** How dsc responds in a peer's place, by the message's mark. */
  readonly #fakePeers = new Map<string, () => FakePeerResponse>();
  /** The ids so far. For a client's message, the response that had it. */
  readonly #ids = new Map<string, Step>();

  constructor(context: CheckContext) {
    this.#context = context;
    this.#rng = context;
    this.#messages = new Messages(context);
    for (const node of NODES)
      context.proxy.respondAs(node, ({ body }) => this.#fakePeers.get(/mark-\w+/.exec(body)?.[0] ?? '')?.());
  }

  /** @param name names the step in the timeline: `step 7` */
  async step(name: string): Promise<void> {
    const context: CheckContext = this.#context;
    if (context.leavesOut(name)) return;
    this.#rng = streamOf(context, name);
    const from = oneOf(this.#rng, NODES);
    const to = oneOf(
      this.#rng,
      NODES.filter((node) => node !== from),
    );
    await oneOf<() => Promise<unknown>>(this.#rng, [
      () => this.#receive(from, to),
      () => this.#receive(from, to),
      () => this.#copy(),
      () => this.#copy(),
      () => this.#send(from, to),
      () => this.#send(from, to),
      () => this.#refuse(from, to),
      () => this.#giveUp(from, to),
      () => this.#restart(to),
      () => silence(context),
      () => this.#takeHours(from, to),
    ])();
  }

  /** A message from a peer, which may hang up and send it again. */
  async #receive(from: string, to: string): Promise<void> {
    const old = this.#handled.findLast((each) => each.to === to)?.envelope.id;
    const twin = old && oneOf(this.#rng, TWINS)(old);
    const id = twin && !this.#ids.has(twin) ? twin : this.#context.unique('a-long-message-id');
    const envelope = { id, from, ...this.#content() };
    const reply = this.#remember(to, envelope);
    const timeoutMs = timeoutOf(this.#context, 5_000);
    await this.#context.node(to).try('POST', '/message', { to, ...envelope }, { timeoutMs });
    await this.#messages.expectReply(to, envelope, reply);
    await this.#messages.expectHandled(to, id, 1, 'it was sent twice');
  }

  async #copy(): Promise<void> {
    if (this.#handled.length === 0) return;
    const { to, envelope, reply } = oneOf(this.#rng, this.#handled);
    for (let left = oneOf(this.#rng, [1, 1, 2, 30]); left > 0; left--)
      await this.#messages.expectReply(to, envelope, reply);
    await this.#messages.expectHandled(to, envelope.id, 1, 'the others were late copies');
  }

  /** One client's message, or two with the same content, whose first attempts fail. */
  async #send(from: string, to: string): Promise<void> {
    const context: CheckContext = this.#context;
    const { type, data } = this.#content();
    const times = oneOf(this.#rng, [1, 1, 2, 7]);
    const action = oneOf(this.#rng, [
      'lose-request',
      'lose-response',
      'stall-response',
      'reset',
      'fake-peer',
      'duplicate',
    ] as const);
    const status = oneOf(this.#rng, [500, 502, 503, 504]);
    this.#fakePeers.set(data.mark, () => ({ status, body: { error: 'internal', message: 'Not now.' } }));
    await context.proxy.intercept({ from, to, contains: `"${data.mark}"`, action, times });
    const deadlineMs = times * FAILURE_MS + context.scaleTimeout(5_000);
    // There's no telling which of two additions comes first.
    const clients = type === 'add' ? [1] : oneOf(this.#rng, [[1], [1, 2]]);
    const sent = await Promise.all(
      clients.map(() => this.#messages.deliver(from, to, type, data, deadlineMs)),
    );
    for (const { id, reply, step } of sent) this.#expectSent(to, { id, type, from, data }, reply, step);
    await this.#messages.expectHandled(to, data.mark, sent.length, "that's how often clients sent it");
  }

  /** The peer refuses a message. */
  async #refuse(from: string, to: string): Promise<void> {
    const { type, data } = this.#content();
    const status = oneOf(this.#rng, [400, 404, 408, 429]);
    const body = oneOf(this.#rng, [{ error: 'unknown_type', message: 'Not this one.' }, undefined]);
    this.#fakePeers.set(data.mark, () => ({ status, body: body ?? {} }));
    await this.#context.proxy.intercept({
      from,
      to,
      contains: `"${data.mark}"`,
      action: 'fake-peer',
      times: 0,
    });
    const response = await this.#messages.send(from, to, type, data);
    const what = `a message that ${to} refuses with a ${status}`;
    this.#context.expectStatus(response, status, `POST /send of ${what}`);
    this.#context.expectEqual(response.body?.error, body?.error ?? 'refused', `the error of ${what}`);
  }

  /** Messages that never arrive. However many there are, they don't hold up one that can. */
  async #giveUp(from: string, to: string): Promise<void> {
    const context: CheckContext = this.#context;
    const data = { mark: context.unique('mark') };
    await context.proxy.intercept({ from, to, contains: `"${data.mark}"`, action: 'lose-request', times: 0 });
    const isCrowd = context.virtual && below(this.#rng, 4) === 0;
    const deadlineMs = isCrowd ? Number(shortTimeouts.ATTEMPT_TIMEOUT_MS) : oneOf(this.#rng, [1, 30, 500]);
    let attempts = 0;
    const giveUp = async () => {
      const response = await this.#messages.send(from, to, 'echo', data, deadlineMs);
      this.#messages.expectTimeout(response, deadlineMs, `${to}, which never gets it`);
      attempts += response.body.attempts;
    };
    const other = async () => {
      await context.elapse(20);
      const third = NODES.find((node) => node !== from && node !== to)!;
      const response = await this.#messages.send(from, third, 'echo', 1, FAILURE_MS / 3);
      context.expect(response.status === 200, {
        expected: `${from}'s message to ${third} doesn't wait for its many messages to the silent ${to}`,
        seen: `it got a ${response.status}`,
        impact: `while ${to} is silent, ${from}'s message to ${third} fails, too`,
        shownBy: [response],
      });
    };
    await Promise.all(isCrowd ? [...Array.from({ length: CROWD }, giveUp), other()] : [giveUp()]);
    await context.elapse(FAILURE_MS);
    const made = await this.#messages.attemptsAtTheProxy(from, to, data.mark);
    const { length } = made;
    context.expect(length <= attempts, {
      expected: `${from} stops trying when it responds with a 504, after ${attempts} attempts`,
      seen: `it made ${length}`,
      impact: `${from} says that it gave up after ${attempts} attempts, but it makes ${length}`,
      shownBy: [
        context.lastRequest(from, 'POST /send', data.mark),
        requestOf(made.at(-1)?.message, `attempt ${length}`),
      ],
      about: { values: [data.mark] },
    });
  }

  /** A client waits for hours, and so do the copies of its message. */
  async #takeHours(from: string, to: string): Promise<void> {
    const context: CheckContext = this.#context;
    if (!context.virtual || !context.turnsOn('long silences')) return;
    const data = { mark: context.unique('mark'), ms: 2 * HOUR_MS };
    const passTime = async () => {
      for (const _ of [1, 2]) {
        await context.elapse(FAILURE_MS);
        context.virtual?.skip(HOUR_MS);
      }
    };
    const body = { to, type: 'slow', data, deadlineMs: 3 * HOUR_MS };
    const [response] = await Promise.all([context.node(from).call('POST', '/send', body), passTime()]);
    context.expectStatus(
      response,
      200,
      'POST /send of a message that takes two hours, with a deadline of three,',
    );
    await this.#messages.expectHandled(to, data.mark, 1, 'its copies arrived while it was being handled');
  }

  async #restart(node: string): Promise<void> {
    await this.#context.faults.restart(node);
    this.#handled = this.#handled.filter(({ to }) => to !== node);
  }

  #expectSent(to: string, envelope: Envelope, reply: unknown, step: Step): void {
    const { id, from } = envelope;
    this.#context.expect(!this.#ids.has(id), {
      expected: 'each send has a new id, even after a restart',
      seen: `${from} used ${id}, which an earlier message had`,
      impact: `${from} gives two messages the same id, so one can be taken for a copy`,
      shownBy: [this.#ids.get(id), step],
      about: { values: [id] },
      conclusive: true,
    });
    this.#context.expectEqual(reply, this.#remember(to, envelope, step), `the reply to ${id}`, {
      about: { values: [id] },
      shownBy: [step],
    });
  }

  /** Notes that a node handles a message. Returns the reply. */
  #remember(to: string, envelope: Envelope, step?: Step): unknown {
    const { id, type, data } = envelope;
    const last = this.#handled.findLast((each) => each.to === to && each.envelope.type === 'add')?.reply as
      | { counter: number }
      | undefined;
    const reply = { echo: data, slow: { ms: data.ms }, add: { counter: (last?.counter ?? 0) + data.n } }[
      type
    ];
    this.#ids.set(id, step);
    this.#handled.push({ to, envelope, reply });
    return reply;
  }

  /** An echo of this looks like an error. The proxy's record is short, so the mark begins the text, too. */
  #content() {
    const isLong = below(this.#rng, 8) === 0;
    const mark = this.#context.unique('mark');
    const text = padded(this.#context, `${mark} ${isLong ? '日本語'.repeat(20_000) : 'hi'}`, MAX_BYTES);
    const data = {
      mark,
      error: 'none',
      n: oneOf(this.#rng, [1, -3, 0.5, 2 ** 40]),
      ms: below(this.#rng, 60),
      text,
    };
    return { type: oneOf(this.#rng, ['echo', 'add', 'slow']), data };
  }
}
