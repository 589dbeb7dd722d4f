import type { Mutant } from '../alteration.ts';

const RETRY = 'messaging/retry.ts';
const INBOX = 'messaging/inbox.ts';
const NODE = 'messaging/node.ts';
const RETRY_PY = 'messaging/retry.py';
const INBOX_PY = 'messaging/inbox.py';
const NODE_PY = 'messaging/node.py';

export const typescript: Mutant[] = [
  {
    id: 'no-retry',
    mistake: 'gives up after the first attempt',
    ignores: 'Try again after each NoAnswer, with a pause from backoffMs in between.',
    file: RETRY,
    replace: [['if (performance.now() + pause >= deadline) throw', 'if (pause > 0) throw']],
  },
  {
    id: 'new-id-for-each-attempt',
    mistake: 'creates a new id for every attempt',
    file: RETRY,
    replace: [['await attempt(message, ', 'await attempt({ ...message, id: crypto.randomUUID() }, ']],
  },
  {
    id: 'no-backoff',
    mistake: 'always waits the same time between attempts',
    file: RETRY,
    replace: [['timing.backoffBaseMs * 2 ** failures', 'timing.backoffBaseMs']],
  },
  {
    id: 'linear-backoff',
    mistake: 'adds to the pause instead of doubling it',
    ignores:
      'Double the ceiling with each failure, up to the maximum, and return a random pause between half the ceiling and the ceiling.',
    file: RETRY,
    replace: [['timing.backoffBaseMs * 2 ** failures', 'timing.backoffBaseMs * (failures + 1)']],
  },
  {
    id: 'no-jitter',
    mistake: 'doubles the pause, but without randomness, so all senders wait the same time',
    file: RETRY,
    replace: [['return ceiling / 2 + (Math.random() * ceiling) / 2;', 'return ceiling;']],
  },
  {
    id: 'no-maximum',
    mistake: 'doubles the pause without a limit',
    file: RETRY,
    replace: [
      [
        'Math.min(timing.backoffBaseMs * 2 ** failures, timing.backoffMaxMs)',
        'timing.backoffBaseMs * 2 ** failures',
      ],
    ],
  },
  {
    id: 'seconds-for-milliseconds',
    mistake: 'thinks that the pause is in seconds, and divides it by a thousand',
    file: RETRY,
    replace: [['await sleep(pause);', 'await sleep(pause / 1000);']],
  },
  {
    id: 'ignores-the-deadline',
    mistake: 'keeps trying after the client has given up',
    file: RETRY,
    replace: [
      ['Math.min(timing.attemptTimeoutMs, timeLeft)', 'timing.attemptTimeoutMs'],
      [
        'if (performance.now() + pause >= deadline) throw',
        'if (performance.now() - deadline > 60_000) throw',
      ],
    ],
  },
  {
    id: 'deadline-for-each-attempt',
    mistake: 'gives every attempt the whole deadline instead of the attempt timeout',
    file: RETRY,
    replace: [['Math.min(timing.attemptTimeoutMs, timeLeft)', 'deadlineMs']],
  },
  {
    id: 'sleeps-past-the-deadline',
    mistake: 'counts attempts instead of watching the time',
    file: RETRY,
    replace: [['if (performance.now() + pause >= deadline) throw', 'if (attempts >= 20) throw']],
  },
  {
    id: 'sleeps-until-the-deadline',
    mistake: "shortens the last pause to the time that's left, so the client waits in vain",
    file: RETRY,
    replace: [
      [
        'if (performance.now() + pause >= deadline) throw',
        'if (performance.now() + pause >= deadline) await sleep(deadline - performance.now());\n    if (performance.now() + pause >= deadline) throw',
      ],
    ],
  },
  {
    id: 'one-attempt-too-few',
    mistake: 'starts counting attempts at zero',
    file: RETRY,
    replace: [['for (let attempts = 1; ;', 'for (let attempts = 0; ;']],
  },
  {
    id: 'blocks-the-event-loop',
    mistake: 'waits in a busy loop, which blocks the whole node',
    file: RETRY,
    replace: [
      ['await sleep(pause);', 'for (const end = performance.now() + pause; performance.now() < end; );'],
    ],
  },
  {
    id: 'forgotten-await-in-the-pause',
    mistake: 'forgets to await the pause, and floods the peer with requests',
    file: RETRY,
    replace: [['await sleep(pause);', 'void sleep(pause);']],
  },
  {
    id: 'no-memory',
    mistake: 'handles every copy',
    ignores: 'Call #handle only once for each id, and give every copy the same reply.',
    file: INBOX,
    replace: [['if (known !== undefined) return known;', 'void known;']],
  },
  {
    id: 'remembers-after-handling',
    mistake: "remembers the reply only when it's ready, so simultaneous copies slip through",
    ignores:
      '#replies holds {the promise of each reply|a task (asyncio.create_task) for each reply}, not the reply itself.',
    file: INBOX,
    replace: [
      [
        'const reply = this.#handle(message);\n    this.#replies.set(message.id, reply);\n    this.#forgetOldest();',
        'const reply = this.#handle(message);',
      ],
      [
        'return await reply;',
        'await reply;\n      this.#replies.set(message.id, reply);\n      this.#forgetOldest();\n      return reply;',
      ],
    ],
  },
  {
    id: 'copy-gets-nothing',
    mistake: "recognizes a copy, but doesn't return the reply",
    file: INBOX,
    replace: [['if (known !== undefined) return known;', 'if (known !== undefined) return null;']],
  },
  {
    id: 'failure-becomes-a-reply',
    mistake: "returns a failure's message as the reply, instead of passing the error on",
    file: INBOX,
    replace: [['throw error;', 'return { error: String(error) };']],
  },
  {
    id: 'copy-is-refused',
    mistake: 'refuses a copy with an error',
    file: INBOX,
    replace: [
      ['if (known !== undefined) return known;', "if (known !== undefined) throw new Error('duplicate');"],
    ],
  },
  {
    id: 'copy-does-not-wait',
    mistake: 'responds to a copy at once, while the first message is still being handled',
    ignores: 'A copy that arrives while #handle is still running waits for its reply.',
    file: INBOX,
    replace: [
      [
        'if (known !== undefined) return known;',
        'if (known !== undefined) return Promise.race([known, new Promise((resolve) => setTimeout(resolve, 60))]);',
      ],
    ],
  },
  {
    id: 'remembers-failures',
    mistake: 'remembers a failure as if it were a reply',
    ignores: 'If #handle throws, the id is forgotten, so a later copy gets another try.',
    file: INBOX,
    replace: [['this.#replies.delete(message.id);\n      throw error;', 'throw error;']],
  },
  {
    id: 'short-memory',
    mistake: 'remembers only the last hundred messages',
    ignores: 'If a pause would end after the deadline, give up at once.',
    chapter: 'fundamentals/02-message-passing.md#a-finite-memory',
    file: INBOX,
    replace: [['const REMEMBERED_MESSAGES = 10_000;', 'const REMEMBERED_MESSAGES = 100;']],
  },
  {
    id: 'one-at-a-time',
    mistake: 'handles a message only after the previous one is done',
    file: INBOX,
    replace: [
      [
        'const REMEMBERED_MESSAGES = 10_000;',
        'const REMEMBERED_MESSAGES = 10_000;\nlet last: Promise<unknown> = Promise.resolve();',
      ],
      [
        'const reply = this.#handle(message);',
        'const reply = last.then(() => this.#handle(message));\n    last = reply.catch(() => undefined);',
      ],
    ],
  },
  {
    id: 'gives-up-on-a-refused-connection',
    mistake: 'treats a refused connection as a final response',
    file: RETRY,
    replace: [
      [
        'if (!(error instanceof NoAnswer)) throw error;',
        'if (!(error instanceof NoAnswer) || !/within|timeout/i.test(error.message)) throw error;',
      ],
    ],
  },
  {
    id: 'one-more-after-the-deadline',
    mistake: 'tells the client that it gave up, and keeps trying',
    file: RETRY,
    replace: [
      [
        'if (performance.now() + pause >= deadline) throw',
        'if (performance.now() + pause >= deadline) setTimeout(() => attempt(message, 200).catch(() => undefined), 250);\n    if (performance.now() + pause >= deadline) throw',
      ],
    ],
  },
  {
    id: 'new-id-for-retries',
    mistake: 'creates a new id when it retries',
    file: RETRY,
    replace: [
      [
        'await attempt(message, ',
        'await attempt(attempts === 1 ? message : { ...message, id: crypto.randomUUID() }, ',
      ],
    ],
  },
  {
    id: 'remembers-by-sender',
    mistake: 'treats the next message from the same sender as a copy',
    file: INBOX,
    replace: [
      [
        'const known = this.#replies.get(message.id);',
        'const known = this.#replies.get(message.from + message.type);',
      ],
      ['this.#replies.set(message.id, reply);', 'this.#replies.set(message.from + message.type, reply);'],
    ],
  },
  {
    id: 'retries-success',
    mistake: 'returns 504 if the reply took more than one attempt',
    file: RETRY,
    replace: [
      [
        'return { reply, attempts };',
        'if (attempts > 1) throw new DeadlinePassed(attempts);\n      return { reply, attempts };',
      ],
    ],
  },
  {
    id: 'full-jitter',
    mistake: 'picks the pause between zero and the ceiling, so some retries follow almost immediately',
    file: RETRY,
    replace: [['return ceiling / 2 + (Math.random() * ceiling) / 2;', 'return Math.random() * ceiling;']],
  },
  {
    id: 'last-attempt-overruns',
    mistake: 'gives the last attempt its full timeout, even if the deadline comes sooner',
    ignores: 'Never wait past the deadline, either for a response or in a pause.',
    file: RETRY,
    replace: [['Math.min(timing.attemptTimeoutMs, timeLeft)', 'timing.attemptTimeoutMs']],
  },
  {
    id: 'retries-a-refusal',
    mistake: 'catches every error, and retries even after the peer has refused',
    file: RETRY,
    replace: [['if (!(error instanceof NoAnswer)) throw error;', 'void error;']],
  },
  {
    id: 'forgotten-await-of-the-attempt',
    mistake: 'forgets to await the attempt, and returns a promise instead of a reply',
    file: RETRY,
    replace: [['await attempt(message, ', 'attempt(message, ']],
  },
  {
    id: 'empty-reply-is-no-reply',
    mistake: 'retries if the reply is 0, false, or an empty string',
    file: RETRY,
    replace: [['return { reply, attempts };', 'if (reply) return { reply, attempts };']],
  },
  {
    id: 'forgets-an-empty-reply',
    mistake: 'checks whether the remembered reply is truthy, so a message whose reply was 0 is handled again',
    file: INBOX,
    replace: [
      [
        'if (known !== undefined) return known;',
        'if (known !== undefined) {\n      const before = await known;\n      if (before) return before;\n    }',
      ],
    ],
  },
  {
    id: 'remembers-by-content',
    mistake: 'treats two messages with the same content as copies',
    file: INBOX,
    replace: [
      ['this.#replies.get(message.id)', 'this.#replies.get(JSON.stringify([message.type, message.data]))'],
      [
        'this.#replies.set(message.id, reply)',
        'this.#replies.set(JSON.stringify([message.type, message.data]), reply)',
      ],
    ],
  },
  {
    id: 'forgets-after-response',
    mistake: "remembers a message only while it's being handled",
    ignores: 'Forget successful replies only through #forgetOldest, which you can call after you add an id.',
    file: INBOX,
    replace: [
      [
        'return await reply;',
        'const done = await reply;\n      this.#replies.delete(message.id);\n      return done;',
      ],
    ],
  },
  {
    id: 'a-failure-ends-the-node',
    mistake: "chains something to the reply's promise, and never catches its rejection",
    file: INBOX,
    replace: [
      [
        'this.#forgetOldest();\n    try',
        'this.#forgetOldest();\n    void reply.then(() => undefined);\n    try',
      ],
    ],
  },
  {
    id: 'one-send-at-a-time',
    mistake: 'sends a message only after the previous one got a response or was given up',
    file: RETRY,
    replace: [
      [
        'const deadline = performance.now() + deadlineMs;',
        'const deadline = performance.now() + deadlineMs;\n  const before = last;\n  let done = () => {};\n  last = new Promise<void>((resolve) => {\n    done = resolve;\n  });\n  setTimeout(done, deadlineMs);\n  await before;',
      ],
      ['return { reply, attempts };', 'done();\n      return { reply, attempts };'],
      [
        "import type { Message } from './messages.ts';",
        "import type { Message } from './messages.ts';\n\nlet last: Promise<void> = Promise.resolve();",
      ],
    ],
  },
  {
    id: 'inbox-newest-first',
    mistake: 'puts each message before the earlier ones',
    chapter: 'promises/messaging.md#inbox',
    file: NODE,
    replace: [['this.#handled.push({', 'this.#handled.unshift({']],
  },
  {
    id: 'takes-any-letter',
    mistake: 'handles messages that are meant for another node',
    chapter: 'fundamentals/02-message-passing.md#bad-input',
    file: NODE,
    replace: [['if (message.to !== this.#config.nodeId) {', "if (message.to === '') {"]],
  },
  {
    id: 'backoff-overflows',
    mistake: 'doubles the pause by shifting bits, which overflows after about thirty failures',
    file: 'messaging/retry.ts',
    replace: [['timing.backoffBaseMs * 2 ** failures', 'timing.backoffBaseMs << failures']],
  },
  {
    id: 'forgets-after-a-minute',
    mistake: 'forgets every message after a minute, to save memory',
    file: 'messaging/inbox.ts',
    replace: [
      [
        '    this.#forgetOldest();\n    try',
        '    this.#forgetOldest();\n    setTimeout(() => this.#replies.delete(message.id), 60_000).unref();\n    try',
      ],
    ],
  },
  {
    id: 'retries-when-told-to-slow-down',
    mistake: 'tries again after a 408 or a 429, as HTTP clients usually do, but here every 4xx is final',
    file: RETRY,
    replace: [
      [
        'if (!(error instanceof NoAnswer)) throw error;',
        'const { status } = error as { status?: number };\n      if (!(error instanceof NoAnswer) && status !== 408 && status !== 429) throw error;',
      ],
    ],
  },
  {
    id: 'doubles-ten-times',
    mistake: 'stops doubling the pause after ten failures, even if the maximum is much higher',
    file: RETRY,
    replace: [['2 ** failures', '2 ** Math.min(failures, 10)']],
  },
  {
    id: 'five-seconds-for-an-attempt',
    mistake: 'never waits longer than five seconds for a response, whatever the settings say',
    file: RETRY,
    replace: [
      ['Math.min(timing.attemptTimeoutMs, timeLeft)', 'Math.min(timing.attemptTimeoutMs, timeLeft, 5_000)'],
    ],
  },
  {
    id: 'copy-takes-over',
    mistake:
      'lets a copy wait for five seconds, and then handles the message again in case the first one is stuck',
    file: INBOX,
    replace: [
      [
        'if (known !== undefined) return known;',
        "if (known !== undefined) {\n      const late = new Promise((resolve) => setTimeout(resolve, 5_000, 'late'));\n      const first = await Promise.race([known, late]);\n      if (first !== 'late') return first;\n    }",
      ],
    ],
  },
  {
    id: 'same-random-numbers-on-every-node',
    mistake: 'draws the pauses from a generator with a fixed seed, so that every node draws the same ones',
    file: RETRY,
    replace: [
      [
        'export interface Timing {',
        'let drawn = 1;\n\n/** A generator with a seed of its own. */\nfunction draw(): number {\n  drawn = (drawn * 48_271) % 2_147_483_647;\n  return drawn / 2_147_483_647;\n}\n\nexport interface Timing {',
      ],
      ['Math.random()', 'draw()'],
    ],
  },
  {
    id: 'error-starts-pauses-over',
    mistake:
      'begins again with the shortest pause if the peer responds with a 500 or 503, because it must be back',
    file: RETRY,
    replace: [
      [
        'const deadline = performance.now() + deadlineMs;',
        'const deadline = performance.now() + deadlineMs;\n  let failures = 0;',
      ],
      [
        'if (!(error instanceof NoAnswer)) throw error;',
        'if (!(error instanceof NoAnswer)) throw error;\n      if (/ 5\\d\\d$/.test(error.message)) failures = 0;',
      ],
      ['const pause = backoffMs(attempts - 1, timing);', 'const pause = backoffMs(failures++, timing);'],
    ],
  },
  {
    id: 'all-sends-share-twenty-places',
    mistake: 'allows only twenty attempts at a time, so a silent peer holds up the messages to all others',
    file: RETRY,
    replace: [
      [
        "import type { Message } from './messages.ts';",
        "import type { Message } from './messages.ts';\n\nlet free = 20;\nconst waiting: (() => void)[] = [];",
      ],
      [
        '    try {\n      const timeLeft',
        '    if (free === 0) await new Promise<void>((resolve) => waiting.push(resolve));\n    else free -= 1;\n    try {\n      const timeLeft',
      ],
      [
        '      if (!(error instanceof NoAnswer)) throw error;\n    }',
        '      if (!(error instanceof NoAnswer)) throw error;\n    } finally {\n      const next = waiting.shift();\n      if (next) next();\n      else free += 1;\n    }',
      ],
    ],
  },
  {
    id: 'a-minute-at-most',
    mistake: 'ends every send after a minute, because no client waits longer than that',
    file: RETRY,
    replace: [
      [
        'const deadline = performance.now() + deadlineMs;',
        'const deadline = performance.now() + Math.min(deadlineMs, 60_000);',
      ],
    ],
  },
  {
    id: 'forgets-long-replies',
    mistake: 'forgets a long reply as soon as it was sent, to save memory',
    file: INBOX,
    replace: [
      [
        'return await reply;',
        'const done = await reply;\n      if (JSON.stringify(done).length > 10_000) this.#replies.delete(message.id);\n      return done;',
      ],
    ],
  },
  {
    id: 'failed-id-keeps-its-place',
    mistake:
      'clears a failed message instead of removing it, so its id keeps its old place and is forgotten too early',
    file: INBOX,
    replace: [
      [
        'readonly #replies = new Map<string, Promise<unknown>>();',
        'readonly #replies = new Map<string, Promise<unknown> | undefined>();',
      ],
      [
        'this.#replies.delete(message.id);\n      throw error;',
        'this.#replies.set(message.id, undefined);\n      throw error;',
      ],
    ],
  },
  {
    id: 'empties-a-full-memory',
    mistake: 'forgets all messages when there are too many, even those that it has just handled',
    file: INBOX,
    replace: [
      [
        'this.#forgetOldest();\n    try',
        'if (this.#replies.size > REMEMBERED_MESSAGES) {\n      this.#replies.clear();\n      this.#replies.set(message.id, reply);\n    }\n    try',
      ],
    ],
  },
  {
    id: 'trims-ids',
    mistake: 'trims ids before comparing them',
    file: INBOX,
    replace: [
      ['this.#replies.get(message.id)', 'this.#replies.get(message.id.trim())'],
      ['this.#replies.set(message.id, reply)', 'this.#replies.set(message.id.trim(), reply)'],
    ],
  },
  {
    id: 'short-ids-in-the-inbox',
    mistake: 'remembers only the end of each id, which other ids can have, too',
    file: 'messaging/inbox.ts',
    replace: [
      [
        '    const known = this.#replies.get(message.id);',
        "    // A UUID's last eight digits are random enough, and take less memory.\n    const key = message.id.slice(-8);\n    const known = this.#replies.get(key);",
      ],
      ['this.#replies.set(message.id, reply);', 'this.#replies.set(key, reply);'],
      ['this.#replies.delete(message.id);', 'this.#replies.delete(key);'],
    ],
  },
  {
    id: 'jitter-by-clamping',
    mistake:
      "raises every pause that's too short to the shortest one, so half of all senders wait exactly that long",
    file: 'messaging/retry.ts',
    replace: [
      [
        '  return ceiling / 2 + (Math.random() * ceiling) / 2;',
        '  return Math.max(ceiling / 2, Math.random() * ceiling);',
      ],
    ],
  },
  {
    id: 'twin-reply-after-pause',
    mistake:
      'If another client gets a reply to a message with the same content, takes it for this message, too. But they are two messages, and only one of them arrives.',
    file: 'messaging/retry.ts',
    replace: [
      [
        '/**\n * Keeps sending one message until',
        '/** The last reply on each route, and what it was a reply to. */\nconst lastReplies = new Map<string, { content: string; reply: unknown; at: number }>();\n\n/**\n * Keeps sending one message until',
      ],
      [
        '  const deadline = performance.now() + deadlineMs;',
        '  const startedAt = performance.now();\n  const deadline = startedAt + deadlineMs;\n  const route = [message.from, message.to].join();\n  const content = JSON.stringify([message.type, message.data]);',
      ],
      [
        '      return { reply, attempts };',
        '      lastReplies.set(route, { content, reply, at: performance.now() });\n      return { reply, attempts };',
      ],
      [
        '    await sleep(pause);',
        "    await sleep(pause);\n    // If the same message got through in the meantime, the peer doesn't need another copy of it.\n    const last = lastReplies.get(route);\n    if (last !== undefined && last.content === content && last.at > startedAt) {\n      return { reply: last.reply, attempts };\n    }",
      ],
    ],
  },
  {
    id: 'retry-worst-case-pause',
    mistake:
      "Gives up if the longest possible pause wouldn't fit before the deadline. But the real one can be half as long, and then there was time for another attempt.",
    file: 'messaging/retry.ts',
    replace: [
      [
        '    const pause = backoffMs(attempts - 1, timing);\n    if (performance.now() + pause >= deadline) throw new DeadlinePassed(attempts);\n    await sleep(pause);',
        '    const longestPause = Math.min(timing.backoffBaseMs * 2 ** (attempts - 1), timing.backoffMaxMs);\n    if (performance.now() + longestPause >= deadline) throw new DeadlinePassed(attempts);\n    await sleep(backoffMs(attempts - 1, timing));',
      ],
    ],
  },
  {
    id: 'half-a-response-is-final',
    mistake:
      "Gives up if the response breaks off in the middle, because the peer has obviously handled the message. But that's what the id is for: the next copy gets the reply.",
    file: 'messaging/retry.ts',
    replace: [
      [
        '      if (!(error instanceof NoAnswer)) throw error;',
        "      if (!(error instanceof NoAnswer)) throw error;\n      // A peer that has begun to respond has handled the message, so it mustn't get it again.\n      if (error.message.startsWith('the response was cut off')) throw new DeadlinePassed(attempts);",
      ],
    ],
  },
  {
    id: 'caches-unknown-type',
    mistake:
      "Remembers which types a peer doesn't know, and doesn't ask it again. But the peer may have been restarted with newer code.",
    file: 'messaging/retry.ts',
    replace: [
      [
        "import { NoAnswer } from '../shared/rpc-client.ts';\n",
        "import { HttpError } from '../shared/http-error.ts';\nimport { NoAnswer } from '../shared/rpc-client.ts';\n",
      ],
      [
        '/** The deadline has passed without a reply. The peer may have handled the message anyway. */\n',
        "/** What each peer has said about the types that it doesn't know, by peer and type. */\nconst unknownTypes = new Map<string, HttpError>();\n\n/** The deadline has passed without a reply. The peer may have handled the message anyway. */\n",
      ],
      [
        '  const deadline = performance.now() + deadlineMs;\n',
        "  const kind = [message.to, message.type].join(' ');\n  const refusal = unknownTypes.get(kind);\n  if (refusal !== undefined) throw refusal;\n  const deadline = performance.now() + deadlineMs;\n",
      ],
      [
        '      if (!(error instanceof NoAnswer)) throw error;\n',
        "      if (error instanceof HttpError && error.code === 'unknown_type') unknownTypes.set(kind, error);\n      if (!(error instanceof NoAnswer)) throw error;\n",
      ],
    ],
  },
  {
    id: 'forgets-after-25-copies',
    mistake:
      'Forgets a reply after 25 copies, because no sender tries more often than that. But with a longer deadline, it does.',
    file: 'messaging/inbox.ts',
    replace: [
      [
        '/** Handles every message only once, no matter how many copies of it arrive. */\n',
        '/** No sender tries more often than this, so after that many copies, nobody will ask for the reply again. */\nconst MOST_COPIES = 25;\n\n/** Handles every message only once, no matter how many copies of it arrive. */\n',
      ],
      [
        '  readonly #replies = new Map<string, Promise<unknown>>();\n',
        '  readonly #replies = new Map<string, Promise<unknown>>();\n  /** How many copies of each message have arrived after the first. */\n  readonly #copies = new Map<string, number>();\n',
      ],
      [
        '    if (known !== undefined) return known;\n',
        '    if (known !== undefined) {\n      const copies = (this.#copies.get(message.id) ?? 0) + 1;\n      this.#copies.set(message.id, copies);\n      if (copies === MOST_COPIES) {\n        this.#replies.delete(message.id);\n        this.#copies.delete(message.id);\n      }\n      return known;\n    }\n',
      ],
    ],
  },
  {
    id: 'reply-decoded-chunk-by-chunk',
    mistake: 'decodes each piece of a response on its own, even if it ends in the middle of a character',
    file: 'shared/rpc-client.ts',
    replace: [
      [
        '        const chunks: Buffer[] = [];\n        for await (const chunk of response as AsyncIterable<Buffer>) chunks.push(chunk);\n        const text = Buffer.concat(chunks).toString();\n',
        "        let text = '';\n        for await (const chunk of response as AsyncIterable<Buffer>) text += chunk.toString();\n",
      ],
    ],
  },
  {
    id: 'timeout-ends-at-headers',
    mistake: "stops the attempt's timer when the headers arrive, so the body has no time limit",
    chapter: 'promises/messaging.md#retry',
    file: 'shared/rpc-client.ts',
    replace: [
      [
        "    request.on('response', async (response) => {\n",
        "    request.on('response', async (response) => {\n      clearTimeout(timer);\n",
      ],
      ['        clearTimeout(timer);\n        resolve(answer);', '        resolve(answer);'],
    ],
  },
  {
    id: 'cancels-when-the-sender-hangs-up',
    mistake: 'stops working on a message when its sender hangs up',
    chapter: 'fundamentals/02-message-passing.md#duplicates',
    file: 'messaging/node.ts',
    replace: [
      ['  #counter = 0;\n', '  #counter = 0;\n  #clientGone = () => false;\n'],
      [
        '        await sleep(Math.min(ms, 2 ** 31 - 1));\n',
        "        const gone = this.#clientGone;\n        await sleep(Math.min(ms, 2 ** 31 - 1));\n        if (gone()) throw new Error('canceled');\n",
      ],
      [
        'handle: async ({ body }) => {\n          const message = parseMessage(body);',
        'handle: async ({ body, clientGone }) => {\n          this.#clientGone = clientGone;\n          const message = parseMessage(body);',
      ],
    ],
  },
  {
    id: 'slow-message-blocks',
    mistake: 'blocks the whole node while it handles a slow message',
    chapter: 'fundamentals/02-message-passing.md#timeouts',
    file: 'messaging/node.ts',
    replace: [
      [
        'await sleep(Math.min(ms, 2 ** 31 - 1));',
        'if (ms > 10_000) await sleep(Math.min(ms, 2 ** 31 - 1));\n        else for (const end = performance.now() + ms; performance.now() < end; );',
      ],
    ],
  },
  {
    id: 'remembered-reply-changes',
    mistake: 'returns the same object for every add, so a remembered reply changes with the counter',
    chapter: 'fundamentals/02-message-passing.md#duplicates',
    file: 'messaging/node.ts',
    replace: [
      ['  #counter = 0;\n', '  readonly #state = { counter: 0 };\n'],
      [
        '        this.#counter += n;\n        return { counter: this.#counter };',
        '        this.#state.counter += n;\n        return this.#state;',
      ],
    ],
  },
  {
    id: 'first-attempt-takes-all-the-time',
    mistake: 'lets an attempt wait until the deadline, however far away that is',
    file: 'messaging/retry.ts',
    replace: [['Math.min(timing.attemptTimeoutMs, timeLeft)', 'timeLeft']],
  },
  {
    id: 'array-for-an-object',
    mistake: 'returns the reply and the number of attempts in an array instead of an object',
    file: 'messaging/retry.ts',
    replace: [['return { reply, attempts };', 'return [reply, attempts];']],
  },
];

export const python: Mutant[] = [
  {
    id: 'blocks-the-event-loop',
    mistake: 'calls time.sleep instead of asyncio.sleep, which blocks the whole node',
    file: RETRY_PY,
    replace: [['await asyncio.sleep(pause / 1000)', 'time.sleep(pause / 1000)']],
  },
  {
    id: 'forgotten-await-in-the-pause',
    mistake: 'forgets to await asyncio.sleep, so the coroutine never runs',
    file: RETRY_PY,
    replace: [['await asyncio.sleep(pause / 1000)', 'asyncio.sleep(pause / 1000)']],
  },
  {
    id: 'remembers-a-coroutine',
    mistake: 'remembers the coroutine, which can be awaited only once',
    file: INBOX_PY,
    replace: [
      ['reply = asyncio.create_task(self._handle(message))', 'reply = self._handle(message)'],
      ['return await asyncio.shield(known)', 'return await known'],
      ['return await asyncio.shield(reply)', 'return await reply'],
    ],
  },
  {
    id: 'remembers-after-handling',
    mistake: 'awaits the reply before remembering it, so simultaneous copies slip through',
    file: INBOX_PY,
    replace: [
      ['self._replies[message.id] = reply\n        self._forget_oldest()', 'pass'],
      [
        'return await asyncio.shield(reply)',
        'await reply\n            self._replies[message.id] = reply\n            return await reply',
      ],
    ],
  },
  {
    id: 'new-id-for-each-attempt',
    mistake: 'creates a new id for every attempt',
    file: RETRY_PY,
    replace: [
      [
        'reply = await attempt(message, ',
        'import dataclasses, uuid\n\n            reply = await attempt(dataclasses.replace(message, id=str(uuid.uuid4())), ',
      ],
    ],
  },
  {
    id: 'no-jitter',
    mistake: 'doubles the pause, but without randomness, so all senders wait the same time',
    file: RETRY_PY,
    replace: [['return random.uniform(ceiling / 2, ceiling)', 'return ceiling']],
  },
  {
    id: 'power-by-caret',
    mistake: 'writes 2 ^ n for a power, but ^ is XOR',
    file: RETRY_PY,
    replace: [['timing.backoff_base_ms * 2**failures', 'timing.backoff_base_ms * (2 ^ failures)']],
  },
  {
    id: 'milliseconds-for-seconds',
    mistake: 'passes ms to asyncio.sleep, which then sleeps for minutes',
    file: RETRY_PY,
    replace: [['await asyncio.sleep(pause / 1000)', 'await asyncio.sleep(pause)']],
  },
  {
    id: 'deadline-in-seconds',
    mistake: 'compares a clock in seconds with a deadline in ms, so the deadline never comes',
    file: RETRY_PY,
    replace: [
      ['if time.monotonic() * 1000 + pause >= deadline:', 'if time.monotonic() + pause >= deadline:'],
    ],
  },
  {
    id: 'sleeps-until-the-deadline',
    mistake: "shortens the last pause to the time that's left, so the client waits in vain",
    file: RETRY_PY,
    replace: [
      [
        'raise DeadlinePassed(attempts)',
        'await asyncio.sleep(deadline / 1000 - time.monotonic())\n            raise DeadlinePassed(attempts)',
      ],
    ],
  },
  {
    id: 'no-memory',
    mistake: 'handles every copy',
    file: INBOX_PY,
    replace: [['if known is not None:', 'if known is not None and message.id == "":']],
  },
  {
    id: 'remembers-failures',
    mistake: 'remembers a failure as if it were a reply',
    file: INBOX_PY,
    replace: [['self._replies.pop(message.id, None)', 'pass']],
  },
  {
    id: 'full-jitter',
    mistake: 'picks the pause between zero and the ceiling, so some retries follow almost immediately',
    file: RETRY_PY,
    replace: [['return random.uniform(ceiling / 2, ceiling)', 'return random.uniform(0, ceiling)']],
  },
  {
    id: 'last-attempt-overruns',
    mistake: 'gives the last attempt its full timeout, even if the deadline comes sooner',
    file: RETRY_PY,
    replace: [['min(timing.attempt_timeout_ms, time_left)', 'timing.attempt_timeout_ms']],
  },
  {
    id: 'retries-a-refusal',
    mistake: 'catches Exception, and retries even after the peer has refused',
    file: RETRY_PY,
    replace: [['except NoAnswer:', 'except Exception:']],
  },
  {
    id: 'catches-the-wrong-error',
    mistake: 'catches TimeoutError, but silence raises NoAnswer here',
    file: RETRY_PY,
    replace: [['except NoAnswer:', 'except TimeoutError:']],
  },
  {
    id: 'forgotten-await-of-the-attempt',
    mistake: 'forgets to await the attempt, and returns a coroutine instead of a reply',
    file: RETRY_PY,
    replace: [['reply = await attempt(message, ', 'reply = attempt(message, ']],
  },
  {
    id: 'empty-reply-is-no-reply',
    mistake: 'retries if the reply is 0, False, or an empty string',
    file: RETRY_PY,
    replace: [
      [
        'return reply, attempts',
        'if reply:\n                return reply, attempts\n            raise NoAnswer("no reply")',
      ],
    ],
  },
  {
    id: 'responds-before-handling',
    mistake: 'starts a task that handles the message, and responds without awaiting it',
    file: INBOX_PY,
    replace: [['return await asyncio.shield(reply)', 'return None']],
  },
  {
    id: 'forgets-an-empty-reply',
    mistake: 'checks whether the remembered reply is truthy, so a message whose reply was 0 is handled again',
    file: INBOX_PY,
    replace: [['if known is not None:', 'if known is not None and await asyncio.shield(known):']],
  },
  {
    id: 'copy-cancels-the-first',
    mistake: 'waits for the task with asyncio.wait_for, which cancels it for every copy after the timeout',
    file: INBOX_PY,
    replace: [['return await asyncio.shield(known)', 'return await asyncio.wait_for(known, 0.3)']],
  },
  {
    id: 'one-at-a-time',
    mistake: 'holds one lock while it handles a message, so all others wait',
    file: INBOX_PY,
    replace: [
      [
        'reply = asyncio.create_task(self._handle(message))',
        'lock = self.__dict__.setdefault("lock", asyncio.Lock())\n\n        async def one_by_one() -> Any:\n            async with lock:\n                return await self._handle(message)\n\n        reply = asyncio.create_task(one_by_one())',
      ],
    ],
  },
  {
    id: 'short-memory',
    mistake: 'remembers only the last hundred messages',
    chapter: 'fundamentals/02-message-passing.md#a-finite-memory',
    file: INBOX_PY,
    replace: [['REMEMBERED_MESSAGES = 10_000', 'REMEMBERED_MESSAGES = 100']],
  },
  {
    id: 'takes-any-letter',
    mistake: 'handles messages that are meant for another node',
    chapter: 'fundamentals/02-message-passing.md#bad-input',
    file: NODE_PY,
    replace: [['if message.to != self._config.node_id:', 'if message.to == "":']],
  },
  {
    id: 'backoff-overflows',
    mistake: 'doubles the pause with floats, which overflow after 1024 failures',
    file: 'messaging/retry.py',
    replace: [['2**failures', '2.0**failures']],
  },
  {
    id: 'forgets-after-a-minute',
    mistake: 'forgets every message after a minute, to save memory',
    file: 'messaging/inbox.py',
    replace: [
      [
        '        self._forget_oldest()\n        try',
        '        self._forget_oldest()\n        asyncio.get_running_loop().call_later(60, self._replies.pop, message.id, None)\n        try',
      ],
    ],
  },
  {
    id: 'retries-when-told-to-slow-down',
    mistake: 'tries again after a 408 or a 429, as HTTP clients usually do, but here every 4xx is final',
    file: RETRY_PY,
    replace: [
      [
        'except NoAnswer:',
        'except Exception as error:\n            if not isinstance(error, NoAnswer) and getattr(error, "status", 0) not in (408, 429):\n                raise',
      ],
    ],
  },
  {
    id: 'doubles-ten-times',
    mistake: 'stops doubling the pause after ten failures, even if the maximum is much higher',
    file: RETRY_PY,
    replace: [['2**failures', '2 ** min(failures, 10)']],
  },
  {
    id: 'five-seconds-for-an-attempt',
    mistake: 'never waits longer than five seconds for a response, whatever the settings say',
    file: RETRY_PY,
    replace: [
      ['min(timing.attempt_timeout_ms, time_left)', 'min(timing.attempt_timeout_ms, time_left, 5_000)'],
    ],
  },
  {
    id: 'copy-takes-over',
    mistake:
      'lets a copy wait for five seconds, and then handles the message again in case the first one is stuck',
    file: INBOX_PY,
    replace: [
      [
        'return await asyncio.shield(known)',
        'try:\n                return await asyncio.wait_for(asyncio.shield(known), 5)\n            except TimeoutError:\n                pass',
      ],
    ],
  },
  {
    id: 'same-random-numbers-on-every-node',
    mistake: 'draws the pauses from a generator with a fixed seed, so that every node draws the same ones',
    file: RETRY_PY,
    replace: [
      ['@dataclass(slots=True)', 'generator = random.Random(1)\n\n\n@dataclass(slots=True)'],
      ['random.uniform(ceiling / 2, ceiling)', 'generator.uniform(ceiling / 2, ceiling)'],
    ],
  },
  {
    id: 'error-starts-pauses-over',
    mistake:
      'begins again with the shortest pause if the peer responds with a 500 or 503, because it must be back',
    file: RETRY_PY,
    replace: [
      ['    attempts = 1\n', '    attempts = 1\n    failures = 0\n'],
      [
        '        except NoAnswer:\n            pause = backoff_ms(attempts - 1, timing)',
        '        except NoAnswer as error:\n            if str(error)[-3:].isdigit():\n                failures = 0\n            pause = backoff_ms(failures, timing)\n            failures += 1',
      ],
    ],
  },
  {
    id: 'all-sends-share-twenty-places',
    mistake: 'allows only twenty attempts at a time, so a silent peer holds up the messages to all others',
    file: RETRY_PY,
    replace: [
      ['# Tries to send', '_places = asyncio.Semaphore(20)\n\n# Tries to send'],
      [
        '            time_left = deadline - time.monotonic() * 1000\n            reply = await attempt(message, min(timing.attempt_timeout_ms, time_left))\n            return reply, attempts\n',
        '            async with _places:\n                time_left = deadline - time.monotonic() * 1000\n                reply = await attempt(message, min(timing.attempt_timeout_ms, time_left))\n                return reply, attempts\n',
      ],
    ],
  },
  {
    id: 'a-minute-at-most',
    mistake: 'ends every send after a minute, because no client waits longer than that',
    file: RETRY_PY,
    replace: [
      [
        'deadline = time.monotonic() * 1000 + deadline_ms',
        'deadline = time.monotonic() * 1000 + min(deadline_ms, 60_000)',
      ],
    ],
  },
  {
    id: 'forgets-long-replies',
    mistake: 'forgets a long reply as soon as it was sent, to save memory',
    file: INBOX_PY,
    replace: [
      [
        '            return await asyncio.shield(reply)\n        except',
        '            done = await asyncio.shield(reply)\n            if len(str(done)) > 10_000:\n                del self._replies[message.id]\n            return done\n        except',
      ],
    ],
  },
  {
    id: 'failed-id-keeps-its-place',
    mistake:
      'clears a failed message instead of removing it, so its id keeps its old place and is forgotten too early',
    file: INBOX_PY,
    replace: [['self._replies.pop(message.id, None)', 'self._replies[message.id] = None']],
  },
  {
    id: 'empties-a-full-memory',
    mistake: 'forgets all messages when there are too many, even those that it has just handled',
    file: INBOX_PY,
    replace: [
      [
        '        self._forget_oldest()\n        try',
        '        if len(self._replies) > REMEMBERED_MESSAGES:\n            self._replies = {message.id: reply}\n        try',
      ],
    ],
  },
  {
    id: 'trims-ids',
    mistake: 'trims ids before comparing them',
    file: INBOX_PY,
    replace: [
      ['self._replies.get(message.id)', 'self._replies.get(message.id.strip())'],
      ['self._replies[message.id] = reply', 'self._replies[message.id.strip()] = reply'],
    ],
  },
  {
    id: 'gives-up-after-five-500s',
    mistake:
      'Gives up after five responses with a 500, because the same message runs into the same bug each time. But the peer may have just restarted, and there was time for a sixth attempt.',
    file: 'messaging/retry.py',
    replace: [
      ['    attempts = 1\n    while True:\n', '    attempts = 1\n    crashes = 0\n    while True:\n'],
      [
        '        except NoAnswer:\n            pause = backoff_ms(attempts - 1, timing)\n',
        '        except NoAnswer as error:\n            # A 500 is a bug in the peer, and the same message will run into it again.\n            if "responded with 500" in str(error):\n                crashes += 1\n                if crashes == 5:\n                    raise DeadlinePassed(attempts) from None\n            pause = backoff_ms(attempts - 1, timing)\n',
      ],
    ],
  },
  {
    id: 'retry-error-in-the-reply',
    mistake:
      "Tries again if the reply has a field called `error`. But the reply is the peer's data, and an echo can contain anything.",
    file: 'messaging/retry.py',
    replace: [
      [
        '            reply = await attempt(message, min(timing.attempt_timeout_ms, time_left))\n',
        '            reply = await attempt(message, min(timing.attempt_timeout_ms, time_left))\n            if isinstance(reply, dict) and "error" in reply:\n                raise NoAnswer(str(reply["error"]))\n',
      ],
    ],
  },
  {
    id: 'counts-copies-as-ids',
    mistake:
      'Counts copies when it decides which messages are old enough to be forgotten. If many copies arrive, it forgets messages that are among the last 10,000.',
    file: 'messaging/inbox.py',
    replace: [
      [
        '        self._replies: dict[str, asyncio.Task[Any]] = {}\n',
        '        self._replies: dict[str, asyncio.Task[Any]] = {}\n        # How many messages have arrived, and which of them was the latest copy of each id. Oldest first.\n        self._arrived = 0\n        self._latest: dict[str, int] = {}\n',
      ],
      [
        '        known = self._replies.get(message.id)\n',
        '        self._arrived += 1\n        self._latest.pop(message.id, None)\n        self._latest[message.id] = self._arrived\n        # Forget what arrived more than 10,000 messages ago.\n        while self._arrived - next(iter(self._latest.values())) > REMEMBERED_MESSAGES:\n            oldest = next(iter(self._latest))\n            del self._latest[oldest]\n            self._replies.pop(oldest, None)\n        known = self._replies.get(message.id)\n',
      ],
    ],
  },
  {
    id: 'deadline-on-the-wall-clock',
    mistake: 'measures the deadline with the clock that shows the time of day, which somebody can set back',
    ignores:
      'Measure time with {performance.now()|time.monotonic()}, because someone can set the wall clock back.',
    file: 'messaging/retry.py',
    replace: [
      ['deadline = time.monotonic() * 1000 + deadline_ms', 'deadline = time.time() * 1000 + deadline_ms'],
      ['time_left = deadline - time.monotonic() * 1000', 'time_left = deadline - time.time() * 1000'],
      ['if time.monotonic() * 1000 + pause >= deadline:', 'if time.time() * 1000 + pause >= deadline:'],
    ],
  },
  {
    id: 'copy-cancels-a-slow-message',
    mistake: 'stops waiting for a slow message after 5 s, and cancels it for everyone',
    file: 'messaging/inbox.py',
    replace: [
      [
        `            return await asyncio.shield(known)
`,
        `            return await asyncio.wait_for(known, timeout=5)
`,
      ],
    ],
  },
  {
    id: 'ids-of-each-sender',
    mistake: 'remembers replies by sender and id, so a known id from another sender is handled again',
    file: INBOX_PY,
    replace: [
      [
        'known = self._replies.get(message.id)',
        'key = f"{message.from_} {message.id}"\n        known = self._replies.get(key)',
      ],
      ['self._replies[message.id] = reply', 'self._replies[key] = reply'],
      ['self._replies.pop(message.id, None)', 'self._replies.pop(key, None)'],
    ],
  },
  {
    id: 'changes-the-timing',
    mistake: 'stores the shortened timeout in the timing that all messages share',
    file: RETRY_PY,
    replace: [
      [
        '            reply = await attempt(message, min(timing.attempt_timeout_ms, time_left))',
        '            timing.attempt_timeout_ms = min(timing.attempt_timeout_ms, time_left)\n            reply = await attempt(message, timing.attempt_timeout_ms)',
      ],
    ],
  },
  {
    id: 'every-copy-forgets',
    mistake: 'lets every waiting copy delete the id after a failure, so the second one gets a KeyError',
    file: INBOX_PY,
    replace: [
      ['        if known is not None:\n            return await asyncio.shield(known)\n', ''],
      ['reply = asyncio.create_task(', 'reply = known or asyncio.create_task('],
      ['self._replies.pop(message.id, None)', 'del self._replies[message.id]'],
    ],
  },
  {
    id: 'shared-session-default-pool',
    mistake: 'shares a pool of 100 connections among all peers',
    chapter: 'promises/messaging.md#many',
    file: 'shared/connections.py',
    replace: [['limit=0, ', '']],
  },
  {
    id: 'cancels-when-the-sender-hangs-up',
    mistake: 'stops working on a message when its sender hangs up',
    chapter: 'fundamentals/02-message-passing.md#duplicates',
    file: 'messaging/inbox.py',
    replace: [['return await asyncio.shield(reply)', 'return await reply']],
    elsewhere: {
      'shared/http_server.py': [['access_log=None)', 'access_log=None, handler_cancellation=True)']],
    },
  },
  {
    id: 'slow-message-blocks',
    mistake: 'blocks the whole node while it handles a slow message',
    chapter: 'fundamentals/02-message-passing.md#timeouts',
    file: 'messaging/node.py',
    replace: [['await asyncio.sleep(ms / 1000)', 'time.sleep(ms / 1000)']],
  },
  {
    id: 'remembered-reply-changes',
    mistake: 'returns the same object for every add, so a remembered reply changes with the counter',
    chapter: 'fundamentals/02-message-passing.md#duplicates',
    file: 'messaging/node.py',
    replace: [
      ['self._counter: float = 0', 'self._state: dict[str, float] = {"counter": 0}'],
      [
        'self._counter += n\n                return {"counter": self._counter}',
        'self._state["counter"] += n\n                return self._state',
      ],
    ],
  },
];
