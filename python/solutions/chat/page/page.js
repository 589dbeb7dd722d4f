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
const serverInput = /** @type {HTMLInputElement} */ (enter.elements.namedItem('server'));
const log = byId('log');
const messages = byId('messages');

/** The maximum number of messages on the page. */
const MAX_SHOWN = 1000;

/** @type {ChatClient | undefined} */
let client;
let userId = '';
let roomId = '';
/** @type {{ clientMessageId: string, content: string }[]} */
let unsent = [];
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
  const [name, room, server] = [textOf('userId'), textOf('roomId'), textOf('server')];
  if (!name || !room) return;
  const waiting = unsent;
  const isSameChat = name === userId && room === roomId;
  client?.stop();
  [userId, roomId] = [name, room];
  messages.replaceChildren();
  showOutbox([]);
  byId('room').hidden = false;
  document.title = `${roomId} · Chat`;
  // After a reload, the form is filled in from the address.
  history.replaceState(null, '', `?${new URLSearchParams({ userId, roomId, server })}`);
  join({ server, userId, roomId });
  for (const { content, clientMessageId } of waiting) {
    // The first server might have sent it after all. With the same id, it won't become two messages.
    if (isSameChat) client?.send(content, clientMessageId);
    else showNote(`You left before this was acknowledged: ${content}`);
  }
  input.focus();
});

serverInput.addEventListener('input', checkServer);
checkServer();

window.addEventListener('beforeunload', (event) => {
  if (unsent.length > 0) event.preventDefault();
});

byId('say').addEventListener('submit', (event) => {
  event.preventDefault();
  const content = input.value;
  if (content.trim() === '') return;
  input.value = '';
  showNotice('');
  client?.send(content);
});

// "Last seen" has to change even when nothing happens.
setInterval(() => showPeople(people), 5000);

function checkServer() {
  const server = serverInput.value.trim();
  const isValid = /^[\w.:[\]-]+$/.test(server) && URL.canParse(`ws://${server}`);
  serverInput.setCustomValidity(isValid ? '' : 'Enter the server as host:port, with a port up to 65535.');
}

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
  on('missed', (count) => showNote(`Messages missed: ${count}. This server no longer has them.`));
  on('reset', () => showNote('The server has started over. It no longer has the messages above.'));
  on('delayed', showNotice);
  on('refused', ({ content, message }) => {
    if (content !== undefined) showNote(`Not sent: ${content}`);
    showNotice(message);
  });
  joined.start();
}

/** @param {{ state: 'connecting' | 'joined' | 'waiting' | 'ended', reason?: string, retryMs?: number }} status */
function showStatus({ state, reason = '', retryMs = 0 }) {
  const texts = {
    connecting: 'Connecting …',
    joined: `In the room as ${userId}`,
    waiting: `Disconnected: ${reason.replace(/\.$/, '')}. Next try in ${(retryMs / 1000).toFixed(1)} s`,
    ended: `Not connected: ${reason}`,
  };
  byId('status').dataset.state = state;
  byId('status').textContent = texts[state];
  // Without a connection, there's no telling who's there.
  if (state !== 'joined') showPeople([]);
}

/** @param {ChatMessage} message */
function showMessage({ sequenceNumber, userId: sender, timestamp, content }) {
  if (!messages.querySelector('.number') && sequenceNumber > 1) {
    showNote(`Earlier messages that aren't shown: ${sequenceNumber - 1}.`);
  }
  const time = element('time', new Date(timestamp).toLocaleTimeString());
  time.dateTime = new Date(timestamp).toISOString();
  const head = element('span');
  head.append(element('span', sender, 'who'), time);
  const row = element('li', '', sender === userId ? 'own' : 'other');
  row.append(element('span', String(sequenceNumber), 'number'), head, element('span', content, 'content'));
  append(row);
}

/** @param {string} text a line among the messages */
function showNote(text) {
  append(element('li', text, 'note'));
}

/** @param {string} text what's wrong, below the input */
function showNotice(text) {
  byId('notice').textContent = text;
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

/** @param {typeof unsent} outbox */
function showOutbox(outbox) {
  // A notice is about the oldest message.
  if (outbox[0]?.clientMessageId !== unsent[0]?.clientMessageId) showNotice('');
  unsent = outbox;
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
