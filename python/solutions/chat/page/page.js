import { ChatClient } from './chat-client.js';

/** The chat page. Names and messages come from other people, so they're shown as text, never as HTML. */

/**
 * @typedef {import('./chat-client.js').ChatMessage} ChatMessage
 * @typedef {import('./chat-client.js').Person} Person
 */

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const enter = /** @type {HTMLFormElement} */ (byId('enter'));
const input = /** @type {HTMLInputElement} */ (byId('content'));
const log = byId('log');
const messages = byId('messages');

/** The maximum number of messages on the page. */
const MAX_SHOWN = 1000;

/** @type {ChatClient | undefined} */
let client;
let userId = '';
/** @type {Person[]} */
let people = [];

const asked = new URLSearchParams(location.search);
for (const field of enter.querySelectorAll('input')) {
  field.value = asked.get(field.name) || field.value || (field.name === 'server' ? location.host : '');
}
enter.querySelector('input')?.focus();
// Make sure that the keyboard can scroll the log, too.
log.tabIndex = 0;

enter.addEventListener('submit', (event) => {
  event.preventDefault();
  const form = new FormData(enter);
  /** @param {string} field */
  const textOf = (field) => String(form.get(field)).trim();
  const [name, roomId, server] = [textOf('userId'), textOf('roomId'), textOf('server')];
  if (!name || !roomId) return;
  if (!/^[\w.-]+:\d+$|^[\w.-]+$|^\[[\da-f:]+\](:\d+)?$/i.test(server)) {
    return showStatus({ state: 'ended', reason: 'enter the server as host:port' });
  }
  client?.stop();
  userId = name;
  messages.replaceChildren();
  byId('outbox').replaceChildren();
  byId('notice').textContent = '';
  byId('room').hidden = false;
  document.title = `${roomId} · Chat`;
  join({ server, userId, roomId });
  input.focus();
});

byId('say').addEventListener('submit', (event) => {
  event.preventDefault();
  const content = input.value;
  if (content.trim() === '') return;
  input.value = '';
  byId('notice').textContent = '';
  client?.send(content);
});

// "Last seen" has to change even when nothing happens.
setInterval(() => showPeople(people), 5000);

/** @param {{ server: string, userId: string, roomId: string }} options */
function join(options) {
  // A page that came over HTTPS, as in a codespace, can open only encrypted WebSockets.
  const protocol = location.protocol === 'https:' ? 'wss:' : 'ws:';
  const joined = new ChatClient(options, (url) => new WebSocket(url.replace('ws:', protocol)));
  /**
   * @param {string} type
   * @param {(detail: any) => void} show
   */
  const on = (type, show) =>
    joined.addEventListener(type, (event) => {
      if (joined === client) show(/** @type {CustomEvent} */ (event).detail);
    });
  client = joined;
  on('status', showStatus);
  on('message', showMessage);
  on('outbox', showOutbox);
  on('presence', showPeople);
  on('missed', showMissed);
  on('reset', showReset);
  on('refused', ({ message }) => {
    byId('notice').textContent = message;
  });
  joined.start();
}

/** @param {{ state: 'connecting' | 'joined' | 'waiting' | 'ended', reason?: string, retryMs?: number }} status */
function showStatus({ state, reason, retryMs = 0 }) {
  const texts = {
    connecting: 'Connecting …',
    joined: `In the room as ${userId}`,
    waiting: `Disconnected: ${reason}. Next try in ${(retryMs / 1000).toFixed(1)} s`,
    ended: `Not connected: ${reason}`,
  };
  byId('status').dataset.state = state;
  byId('status').textContent = texts[state];
}

/** @param {ChatMessage} message */
function showMessage({ sequenceNumber, userId: sender, timestamp, content }) {
  const time = element('time', new Date(timestamp).toLocaleTimeString());
  time.dateTime = new Date(timestamp).toISOString();
  const head = element('span');
  head.append(element('span', sender, 'who'), time);
  const row = element('li', '', sender === userId ? 'own' : 'other');
  row.append(element('span', String(sequenceNumber), 'number'), head, element('span', content, 'content'));
  append(row);
}

/** @param {number} count */
function showMissed(count) {
  append(element('li', `Messages missed: ${count}. This server no longer has them.`, 'note'));
}

function showReset() {
  append(element('li', 'The server has started over. It no longer has the messages above.', 'note'));
}

/**
 * Scrolls to new messages, unless the reader has scrolled up.
 * @param {HTMLElement} row
 */
function append(row) {
  const follows = log.scrollHeight - log.scrollTop - log.clientHeight < 40;
  messages.append(row);
  while (messages.children.length > MAX_SHOWN) messages.firstElementChild?.remove();
  if (follows) log.scrollTop = log.scrollHeight;
}

/** @param {{ content: string }[]} outbox */
function showOutbox(outbox) {
  byId('outbox').replaceChildren(...outbox.map(({ content }) => element('li', content)));
}

/** @param {Person[]} everybody */
function showPeople(everybody) {
  people = everybody.toSorted((a, b) => (a.userId < b.userId ? -1 : 1));
  byId('people').replaceChildren(
    ...people.map(({ userId: name, status, lastSeen }) => {
      const row = element('li', name);
      row.dataset.status = status;
      if (status === 'offline') {
        const seconds = Math.max(0, Math.round((Date.now() - lastSeen) / 1000));
        row.append(element('span', `offline, last seen ${seconds} s ago`, 'seen'));
      } else row.append(element('span', 'is here', 'unseen'));
      return row;
    }),
  );
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} name
 * @returns {HTMLElementTagNameMap[Tag]}
 */
function element(name, text = '', className = '') {
  const made = document.createElement(name);
  made.textContent = text;
  if (className) made.className = className;
  return made;
}
