/** The room that the people in scenarios and figures are in. */
export const ROOM = 'garden';

/** A message in the chat's room. */
export interface ChatMessage {
  sequenceNumber: number;
  userId: string;
  content: string;
}

/** The events of `solutions/chat/page/chat-client.js`, with the `detail` of each. */
export interface ChatEvents {
  status:
    | { state: 'connecting' | 'joined' }
    | { state: 'waiting' | 'ended'; reason: string; retryMs?: number };
  message: ChatMessage;
  outbox: { clientMessageId: string; content: string }[];
  presence: { userId: string; status: 'online' | 'offline' }[];
  missed: number;
  reset: null;
  delayed: string;
  /** `content` is that of the refused message, if it was about one. */
  refused: { content: string | undefined; message: string };
}

/** What a person in a chat sees. */
export interface Screen {
  /** `connecting`, `joined`, `waiting` */
  state: string;
  messages: ChatMessage[];
  /** The others who are in the room, as far as the client knows. */
  present: string[];
  /** What hasn't been acknowledged yet. */
  unsent: string[];
}

/**
 * @param client the course's own: `solutions/chat/page/chat-client.js`
 * @returns an object that stays up to date
 */
export function watchScreen(client: EventTarget, userId: string): Screen {
  const screen: Screen = { state: 'connecting', messages: [], present: [], unsent: [] };
  const on = <Type extends keyof ChatEvents>(type: Type, show: (detail: ChatEvents[Type]) => void) =>
    client.addEventListener(type, (event) => show((event as CustomEvent).detail));
  on('status', ({ state }) => {
    screen.state = state;
  });
  on('message', (message) => screen.messages.push(message));
  on('presence', (people) => {
    const online = people.filter(({ status }) => status === 'online');
    screen.present = online.map(({ userId }) => userId).filter((other) => other !== userId);
  });
  on('outbox', (messages) => {
    screen.unsent = messages.map(({ content }) => content);
  });
  return screen;
}
