/**
 * A chat client for browsers and for Node. It reconnects when the connection breaks, catches up with what it
 * missed, shows every message once and in order, and resends messages that weren't acknowledged.
 */

/**
 * The longest pause before the next attempt to connect, in ms. It starts at the first value, and doubles with
 * each failure, up to the second.
 */
const BACKOFF_BASE_MS = 250;
const BACKOFF_MAX_MS = 5000;
/** If a server is silent for this many heartbeats, the connection is considered dead. */
const SILENT_HEARTBEATS = 3;
/** A server closes the connection if a frame has more bytes. */
const MAX_FRAME_BYTES = 64 * 1024;

/**
 * @typedef {{ id: string, roomId: string, userId: string, content: string, timestamp: number, sequenceNumber: number }} ChatMessage
 * @typedef {{ userId: string, status: string, lastSeen: number }} Person
 * @typedef {{ messages: ChatMessage[], sequenceNumber: number, presence: Person[] }} Joined
 * @typedef {{ code: string, message: string, clientMessageId?: string, retryAfterMs?: number }} Refusal
 */

/** Close codes after which another attempt would end the same way. */
const FINAL_CODES = new Map([[1008, "The server doesn't accept this name."]]);

/**
 * Events, with these values in `detail`:
 * - `status`: `{ state: 'connecting' | 'joined' | 'waiting' | 'ended', reason, retryMs }`
 * - `message`: a ChatMessage; they come in order, and each only once
 * - `outbox`: messages that haven't been acknowledged yet: `[{ clientMessageId, content }]`
 * - `presence`: everyone in the room: `[{ userId, status, lastSeen }]`
 * - `missed`: how many of the missed messages the server no longer has
 * - `reset`: null; the server has started over, so the next message is number 1 again
 * - `delayed`: why the oldest message in the outbox has to be sent again
 * - `refused`: `{ content, message }`: a message that the server doesn't accept
 */
export class ChatClient extends EventTarget {
  #url;
  #roomId;
  #heartbeatMs;
  #open;
  /** @type {WebSocket | undefined} */
  #socket;
  /** @type {Set<ReturnType<typeof setTimeout>>} */
  #timers = new Set();
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #heartbeat;
  #failures = 0;
  #ended = false;
  #joined = false;
  /** Whether the server was asked to fill a gap, and hasn't responded yet. */
  #asking = false;
  /**
   * The number of the last message shown; undefined before the first `joined`.
   * @type {number | undefined}
   */
  #last;
  /**
   * The id of message number `#last`; undefined if this client never got that message.
   * @type {string | undefined}
   */
  #lastId;
  /** @type {Map<number, ChatMessage>} */
  #held = new Map();
  /** @type {Map<string, string>} */
  #outbox = new Map();
  /** @type {Map<string, Person>} */
  #people = new Map();
  #heardAt = 0;

  /**
   * @param {{ server: string, userId: string, roomId: string, heartbeatMs?: number }} options server: `host:port`
   * @param {(url: string) => WebSocket} open makes a connection; a test can supply its own
   */
  constructor({ server, userId, roomId, heartbeatMs = 3000 }, open = (url) => new WebSocket(url)) {
    super();
    this.#open = open;
    this.#url = `ws://${server}/ws?userId=${encodeURIComponent(userId)}`;
    this.#roomId = roomId;
    this.#heartbeatMs = heartbeatMs;
  }

  /** Stays connected until `stop`. */
  start() {
    this.#connect();
  }

  /** Disconnects for good. */
  stop() {
    this.#end('you left');
    this.#socket?.close(1000);
  }

  /** Whether every message sent was acknowledged and shown. */
  get isSettled() {
    return this.#joined && this.#outbox.size === 0 && this.#held.size === 0;
  }

  /**
   * Sends a message. It's kept until the server acknowledges it, and sent again with the same id if necessary.
   * Until then, later messages wait, because otherwise they could overtake it.
   * @param {string} content
   * @param {string} clientMessageId its id, if another client has already tried to send it
   */
  send(content, clientMessageId = randomId()) {
    const frame = JSON.stringify({ type: 'message', roomId: this.#roomId, content, clientMessageId });
    if (new TextEncoder().encode(frame).length > MAX_FRAME_BYTES) {
      return this.#tell('refused', { content, message: 'This message is too long.' });
    }
    this.#outbox.set(clientMessageId, content);
    if (this.#outbox.size === 1) this.#sayOldest();
    this.#tellOutbox();
  }

  #connect() {
    this.#cancelTimers();
    this.#tell('status', { state: 'connecting' });
    const socket = this.#open(this.#url);
    this.#socket = socket;
    this.#heardAt = Date.now();
    // Ignore whatever an old connection still sends.
    const isCurrent = () => this.#socket === socket;
    socket.addEventListener('open', () => isCurrent() && this.#join());
    socket.addEventListener('message', ({ data }) => isCurrent() && this.#receive(JSON.parse(data)));
    socket.addEventListener('close', ({ code, reason }) => isCurrent() && this.#onClose(code, reason));
    socket.addEventListener('error', () => {});
    this.#restartHeartbeat();
  }

  /**
   * Called for every pong, too. In a hidden tab, Chrome runs a timer that has repeated a few times only once a minute,
   * and the server would give up on this client.
   */
  #restartHeartbeat() {
    clearInterval(this.#heartbeat);
    this.#heartbeat = setInterval(() => this.#beat(), this.#heartbeatMs);
  }

  /** A dead connection looks just like a quiet one. Only the heartbeat tells them apart. */
  #beat() {
    if (Date.now() - this.#heardAt > SILENT_HEARTBEATS * this.#heartbeatMs) {
      this.#onClose(undefined, "the server isn't responding");
    } else {
      this.#write({ type: 'ping' });
    }
  }

  /**
   * @param {number | undefined} code undefined if the server is silent
   * @param {string} reason
   */
  #onClose(code, reason) {
    this.#drop(reason);
    if (this.#ended) return;
    const final = FINAL_CODES.get(code ?? 0);
    if (final) return this.#end(final);
    const ceiling = Math.min(BACKOFF_BASE_MS * 2 ** this.#failures++, BACKOFF_MAX_MS);
    // Add jitter, because when a server restarts, its clients shouldn't all reconnect at once.
    const retryMs = ceiling / 2 + (Math.random() * ceiling) / 2;
    this.#tell('status', { state: 'waiting', reason: reason || 'the connection broke', retryMs });
    this.#after(retryMs, () => this.#connect());
  }

  /**
   * Gives up on the connection.
   * @param {string} reason
   */
  #drop(reason) {
    this.#cancelTimers();
    this.#joined = false;
    this.#asking = false;
    const socket = this.#socket;
    this.#socket = undefined;
    socket?.close(1000, reason.slice(0, 100));
  }

  /** @param {string} reason */
  #end(reason) {
    this.#ended = true;
    this.#cancelTimers();
    this.#joined = false;
    this.#tell('status', { state: 'ended', reason });
  }

  /** Asks for the last message that was shown, too, because its id tells whether the server has started over. */
  #join() {
    this.#asking = true;
    const after = this.#last && this.#lastId ? this.#last - 1 : this.#last;
    this.#write({ type: 'join', roomId: this.#roomId, after });
  }

  /** @param {any} frame */
  #receive(frame) {
    this.#heardAt = Date.now();
    if (frame.type === 'joined') this.#onJoined(frame);
    else if (frame.type === 'message') this.#onMessage(frame.message);
    else if (frame.type === 'ack') this.#onAck(frame);
    else if (frame.type === 'presence') this.#onPresence(frame);
    else if (frame.type === 'error') this.#onError(frame);
    else if (frame.type === 'pong' && !this.#ended) this.#restartHeartbeat();
  }

  /** @param {Joined} frame */
  #onJoined({ messages, sequenceNumber, presence }) {
    this.#failures = 0;
    this.#asking = false;
    if (this.#hasStartedOver(messages, sequenceNumber)) return this.#startOver();
    this.#last ??= (messages[0]?.sequenceNumber ?? sequenceNumber + 1) - 1;
    for (const message of messages) this.#accept(message);
    if (this.#last < sequenceNumber) {
      this.#tell('missed', sequenceNumber - this.#last);
      this.#skipTo(sequenceNumber);
    }
    this.#accept();
    this.#people = new Map(presence.map((each) => [each.userId, each]));
    this.#tellPeople();
    if (this.#joined) return;
    this.#joined = true;
    this.#tell('status', { state: 'joined' });
    this.#sayOldest();
  }

  /**
   * Whether the server's numbers end before the last message shown, or another message has its number. A missing
   * message proves nothing, because a server might not keep any.
   * @param {ChatMessage[]} messages
   * @param {number} sequenceNumber the number of the room's last message
   */
  #hasStartedOver(messages, sequenceNumber) {
    if (sequenceNumber < (this.#last ?? 0)) return true;
    const sameNumber = messages.find((message) => message.sequenceNumber === this.#last);
    return sameNumber !== undefined && this.#lastId !== undefined && sameNumber.id !== this.#lastId;
  }

  /** Forgets the old numbers, and asks for all of the room's messages. */
  #startOver() {
    this.#held.clear();
    this.#skipTo(0);
    this.#tell('reset', null);
    this.#join();
  }

  /**
   * Stops waiting for the messages up to this number.
   * @param {number} sequenceNumber
   */
  #skipTo(sequenceNumber) {
    this.#last = sequenceNumber;
    this.#lastId = undefined;
    for (const held of this.#held.keys()) if (held <= sequenceNumber) this.#held.delete(held);
  }

  /** @param {ChatMessage} message */
  #onMessage(message) {
    if (message.roomId !== this.#roomId) return;
    this.#accept(message);
    if (this.#held.size > 0 && !this.#asking) this.#join();
  }

  /**
   * The ordering buffer: drops messages that were already shown, holds those that are too early, and shows
   * the next in line.
   * @param {ChatMessage} [message]
   */
  #accept(message) {
    if (this.#last === undefined) return;
    if (message && message.sequenceNumber > this.#last) this.#held.set(message.sequenceNumber, message);
    for (let next = this.#held.get(this.#last + 1); next; next = this.#held.get(this.#last + 1)) {
      this.#held.delete(next.sequenceNumber);
      this.#last = next.sequenceNumber;
      this.#lastId = next.id;
      this.#tell('message', next);
    }
  }

  /** @param {{ clientMessageId: string, message: ChatMessage }} frame */
  #onAck({ clientMessageId, message }) {
    this.#accept(message);
    this.#settle(clientMessageId);
  }

  /** @param {Person & { roomId: string }} frame */
  #onPresence({ roomId, userId, status, lastSeen }) {
    if (roomId !== this.#roomId) return;
    this.#people.set(userId, { userId, status, lastSeen });
    this.#tellPeople();
  }

  /** @param {Refusal} frame */
  #onError({ code, message, clientMessageId = '', retryAfterMs = BACKOFF_BASE_MS }) {
    const content = this.#outbox.get(clientMessageId);
    if (code === 'room_unavailable') {
      // It might have been sent. Even so, the id keeps it from becoming two messages.
      const again = () => (content === undefined ? this.#join() : this.#sayAgain(clientMessageId));
      if (content === undefined)
        this.#tell('status', { state: 'waiting', reason: message, retryMs: retryAfterMs });
      else this.#tell('delayed', message);
      this.#after(retryAfterMs, again);
    } else if (content !== undefined) {
      this.#settle(clientMessageId);
      this.#tell('refused', { content, message });
    } else {
      this.#tell('refused', { content: undefined, message });
    }
  }

  /**
   * Takes a message out of the outbox, so that it's the next one's turn.
   * @param {string} clientMessageId
   */
  #settle(clientMessageId) {
    if (!this.#outbox.delete(clientMessageId)) return;
    this.#sayOldest();
    this.#tellOutbox();
  }

  /** @param {string} clientMessageId */
  #sayAgain(clientMessageId) {
    if (this.#outbox.has(clientMessageId)) this.#sayOldest();
  }

  #sayOldest() {
    const [oldest] = this.#outbox;
    if (!oldest || !this.#joined) return;
    const [clientMessageId, content] = oldest;
    this.#write({ type: 'message', roomId: this.#roomId, content, clientMessageId });
  }

  /** @param {{ type: string, [field: string]: unknown }} frame */
  #write(frame) {
    if (this.#socket?.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(frame));
  }

  #tellOutbox() {
    const outbox = [...this.#outbox].map(([clientMessageId, content]) => ({ clientMessageId, content }));
    this.#tell('outbox', outbox);
  }

  #tellPeople() {
    this.#tell('presence', [...this.#people.values()]);
  }

  /**
   * @param {string} type
   * @param {unknown} detail
   */
  #tell(type, detail) {
    this.dispatchEvent(new CustomEvent(type, { detail }));
  }

  /**
   * @param {number} ms
   * @param {() => void} work
   */
  #after(ms, work) {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      work();
    }, ms);
    this.#timers.add(timer);
  }

  #cancelTimers() {
    clearInterval(this.#heartbeat);
    for (const timer of this.#timers) clearTimeout(timer);
    this.#timers.clear();
  }
}

/** Not `crypto.randomUUID`, because browsers offer that only on encrypted pages and on pages from this machine. */
function randomId() {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  return [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
