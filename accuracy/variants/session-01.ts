import type { Variant } from '../alteration.ts';

export const typescript: Variant[] = [
  {
    id: 'whole-pauses',
    style: 'rounds its pauses to whole milliseconds',
    file: 'messaging/retry.ts',
    replace: [
      [
        'return ceiling / 2 + (Math.random() * ceiling) / 2;',
        'return Math.round(ceiling - (Math.random() * ceiling) / 2);',
      ],
    ],
  },
  {
    id: 'own-time-limit',
    style: "limits each attempt with a timer of its own, instead of relying on attempt's",
    file: 'messaging/retry.ts',
    replace: [
      [
        `    try {
      const timeLeft = deadline - performance.now();
      const reply = await attempt(message, Math.min(timing.attemptTimeoutMs, timeLeft));
      return { reply, attempts };
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
    }
`,
        `    const timeoutMs = Math.min(timing.attemptTimeoutMs, deadline - performance.now());
    const timer = new AbortController();
    const tooLate = async () => {
      await sleep(timeoutMs, undefined, { signal: timer.signal });
      throw new NoAnswer('no response in time');
    };
    try {
      const reply = await Promise.race([attempt(message, timeoutMs), tooLate()]);
      return { reply, attempts };
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
    } finally {
      timer.abort();
    }
`,
      ],
    ],
  },
  {
    id: 'refuses-an-id-for-two-messages',
    style:
      'refuses a message whose id already belongs to a message with different content, as the broker does in session 2',
    file: 'messaging/inbox.ts',
    replace: [
      [
        `import type { Message } from './messages.ts';
`,
        `import { HttpError } from '../shared/http-error.ts';
import { sameJson } from '../shared/json-body.ts';
import type { Message } from './messages.ts';
`,
      ],
      [
        '  readonly #replies = new Map<string, Promise<unknown>>();',
        '  readonly #replies = new Map<string, { message: Message; reply: Promise<unknown> }>();',
      ],
      [
        `    if (known !== undefined) return known;
`,
        `    if (known !== undefined) {
      if (sameJson(known.message, message)) return known.reply;
      throw new HttpError(409, 'id_conflict', \`The id \${message.id} already belongs to another message.\`);
    }
`,
      ],
      ['this.#replies.set(message.id, reply);', 'this.#replies.set(message.id, { message, reply });'],
    ],
  },
  {
    id: 'in-flight-apart',
    style: 'keeps the messages in flight in a map of their own',
    file: 'messaging/inbox.ts',
    replace: [
      ['this.#replies.get(message.id);', 'this.#replies.get(message.id) ?? this.#inFlight.get(message.id);'],
      [
        `    this.#replies.set(message.id, reply);
    this.#forgetOldest();
    try {
      return await reply;
    } catch (error) {
      this.#replies.delete(message.id);
      throw error;
`,
        `    this.#inFlight.set(message.id, reply);
    try {
      await reply;
      this.#replies.set(message.id, reply);
      this.#forgetOldest();
      return reply;
    } finally {
      this.#inFlight.delete(message.id);
`,
      ],
      [
        '  #forgetOldest(): void {',
        '  readonly #inFlight = new Map<string, Promise<unknown>>();\n  #forgetOldest(): void {',
      ],
    ],
  },
  {
    id: 'own-error-classes',
    style: 'throws its own subclasses of DeadlinePassed and HttpError',
    file: 'messaging/retry.ts',
    replace: [
      ['import { NoAnswer }', "import { HttpError } from '../shared/http-error.ts';\nimport { NoAnswer }"],
      ['export type Attempt', 'class Refused extends HttpError {}\n\nexport type Attempt'],
      ['  const deadline =', '  class GaveUp extends DeadlinePassed {}\n  const deadline ='],
      ['throw new DeadlinePassed(', 'throw new GaveUp('],
      [
        '      if (!(error instanceof NoAnswer))',
        '      if (error instanceof HttpError) throw new Refused(error.status, error.code, error.message);\n      if (!(error instanceof NoAnswer))',
      ],
    ],
  },
];

export const python: Variant[] = [
  {
    id: 'whole-pauses',
    style: 'chooses a whole number of milliseconds',
    file: 'messaging/retry.py',
    replace: [
      [
        'return random.uniform(ceiling / 2, ceiling)',
        'return random.randint(round(ceiling / 2), round(ceiling))',
      ],
    ],
  },
  {
    id: 'timeout-around-everything',
    style: 'puts asyncio.timeout around all attempts and pauses',
    file: 'messaging/retry.py',
    replace: [
      [
        `    while True:
        try:
            time_left = deadline - time.monotonic() * 1000
            reply = await attempt(message, min(timing.attempt_timeout_ms, time_left))
            return reply, attempts
        except NoAnswer:
            pause = backoff_ms(attempts - 1, timing)
        if time.monotonic() * 1000 + pause >= deadline:
            raise DeadlinePassed(attempts)
        await asyncio.sleep(pause / 1000)
        attempts += 1
`,
        `    try:
        async with asyncio.timeout(deadline_ms / 1000):
            while True:
                try:
                    time_left = deadline - time.monotonic() * 1000
                    reply = await attempt(message, min(timing.attempt_timeout_ms, time_left))
                    return reply, attempts
                except NoAnswer:
                    pause = backoff_ms(attempts - 1, timing)
                if time.monotonic() * 1000 + pause >= deadline:
                    raise DeadlinePassed(attempts)
                await asyncio.sleep(pause / 1000)
                attempts += 1
    except TimeoutError:
        raise DeadlinePassed(attempts) from None
`,
      ],
    ],
  },
  {
    id: 'named-tuple',
    style: 'returns a named tuple with names of its own',
    file: 'messaging/retry.py',
    replace: [
      ['return reply, attempts', 'return Sent(reply, attempts)'],
      [
        'async def send_with_retry(',
        `from collections import namedtuple
Sent = namedtuple("Sent", "value tries")
async def send_with_retry(`,
      ],
    ],
  },
  {
    id: 'own-error-classes',
    style: 'raises its own subclass of DeadlinePassed',
    file: 'messaging/retry.py',
    replace: [
      ['raise DeadlinePassed(', 'raise GaveUp('],
      ['def backoff_ms(', 'class GaveUp(DeadlinePassed):\n    pass\n\n\ndef backoff_ms('],
    ],
  },
];
