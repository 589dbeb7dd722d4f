// The smallest page that can chat: one room, and no reconnecting.

import type { Route } from '../shared/http.ts';
import { settings } from './settings.ts';

const html = `<!doctype html>
<title>Chat</title>
<link rel="stylesheet" href="/page.css">
<ol></ol>
<form><input aria-label="Message" required> <button>Send</button></form>
<script type="module" src="/page.js"></script>
`;

const script = `import { connect } from "/chat-client.js";
const input = document.querySelector("input");
const say = connect(prompt("Your name?") || "guest", "lobby", ({ userId, content }) => {
  document.querySelector("ol").appendChild(document.createElement("li")).textContent = userId + ": " + content;
});
input.form.onsubmit = (event) => {
  event.preventDefault();
  say(input.value);
  input.form.reset();
};
`;

const client = `export function connect(userId, roomId, show) {
  const socket = new WebSocket("/ws?userId=" + encodeURIComponent(userId));
  const send = (frame) => socket.send(JSON.stringify(frame));
  socket.onopen = () => {
    send({ type: "join", roomId });
    setInterval(() => send({ type: "ping" }), ${settings.heartbeatMs});
  };
  socket.onmessage = ({ data }) => {
    const frame = JSON.parse(data);
    if (frame.type === "joined") frame.messages.forEach(show);
    if (frame.type === "message") show(frame.message);
  };
  return (content) => send({ type: "message", roomId, content, clientMessageId: crypto.randomUUID() });
}
`;

function file(path: RegExp, type: string, body: string): Route {
  return [
    path,
    { GET: () => ({ status: 200, body, headers: { 'content-type': `${type}; charset=utf-8` } }) },
  ];
}

export const pageRoutes = [
  file(/^\/$/, 'text/html', html),
  file(/^\/page\.css$/, 'text/css', 'body { font-family: sans-serif; }\n'),
  file(/^\/page\.js$/, 'text/javascript', script),
  file(/^\/chat-client\.js$/, 'text/javascript', client),
];
