/** The names that a function's test cases can use, each with its type in our solution. Add what a new one needs. */

import type { Socket } from '../../solutions/chat/web-socket.ts';
import type { Message } from '../../solutions/consensus/messages.ts';
import type { Send } from '../../solutions/store/replicated/rpc.ts';

/** What each file exports. */
export interface Files {
  'chat/catch-up': typeof import('../../solutions/chat/catch-up.ts');
  'chat/connection': typeof import('../../solutions/chat/connection.ts');
  'chat/frames': typeof import('../../solutions/chat/frames.ts');
  'chat/heartbeat': typeof import('../../solutions/chat/heartbeat.ts');
  'chat/journal': typeof import('../../solutions/chat/journal.ts');
  'chat/numbered-room': typeof import('../../solutions/chat/numbered-room.ts');
  'chat/on-close': typeof import('../../solutions/chat/on-close.ts');
  'chat/ordering-buffer': typeof import('../../solutions/chat/ordering-buffer.ts');
  'chat/publish': typeof import('../../solutions/chat/publish.ts');
  'chat/rooms': typeof import('../../solutions/chat/rooms.ts');
  'chat/sequence': typeof import('../../solutions/chat/sequence.ts');
  'consensus/commit': typeof import('../../solutions/consensus/commit.ts');
  'consensus/effects': typeof import('../../solutions/consensus/effects.ts');
  'consensus/election': typeof import('../../solutions/consensus/election.ts');
  'consensus/leader': typeof import('../../solutions/consensus/leader.ts');
  'consensus/reads': typeof import('../../solutions/consensus/reads.ts');
  'consensus/replication': typeof import('../../solutions/consensus/replication.ts');
  'consensus/state': typeof import('../../solutions/consensus/state.ts');
  'consensus/state-machine': typeof import('../../solutions/consensus/state-machine.ts');
  'messaging/inbox': typeof import('../../solutions/messaging/inbox.ts');
  'messaging/retry': typeof import('../../solutions/messaging/retry.ts');
  'shared/config': typeof import('../../solutions/shared/config.ts');
  'shared/http-error': typeof import('../../solutions/shared/http-error.ts');
  'shared/rpc-client': typeof import('../../solutions/shared/rpc-client.ts');
  'shared/storage': typeof import('../../solutions/shared/storage.ts');
  'shared/trace': typeof import('../../solutions/shared/trace.ts');
  'store/partitioned/coordinator': typeof import('../../solutions/store/partitioned/coordinator.ts');
  'store/partitioned/entry': typeof import('../../solutions/store/partitioned/entry.ts');
  'store/partitioned/journal': typeof import('../../solutions/store/partitioned/journal.ts');
  'store/partitioned/membership': typeof import('../../solutions/store/partitioned/membership.ts');
  'store/partitioned/merge': typeof import('../../solutions/store/partitioned/merge.ts');
  'store/partitioned/replica': typeof import('../../solutions/store/partitioned/replica.ts');
  'store/partitioned/ring': typeof import('../../solutions/store/partitioned/ring.ts');
  'store/partitioned/settings': typeof import('../../solutions/store/partitioned/settings.ts');
  'store/replicated/acknowledge': typeof import('../../solutions/store/replicated/acknowledge.ts');
  'store/replicated/election': typeof import('../../solutions/store/replicated/election.ts');
  'store/replicated/journal': typeof import('../../solutions/store/replicated/journal.ts');
  'store/replicated/key-values': typeof import('../../solutions/store/replicated/key-values.ts');
  'store/replicated/leadership': typeof import('../../solutions/store/replicated/leadership.ts');
  'store/replicated/node-state': typeof import('../../solutions/store/replicated/node-state.ts');
  'store/replicated/quorum': typeof import('../../solutions/store/replicated/quorum.ts');
  'store/replicated/reads': typeof import('../../solutions/store/replicated/reads.ts');
  'store/replicated/replication-log': typeof import('../../solutions/store/replicated/replication-log.ts');
  'store/replicated/rpc': typeof import('../../solutions/store/replicated/rpc.ts');
  'store/replicated/settings': typeof import('../../solutions/store/replicated/settings.ts');
  'store/replicated/take-over': typeof import('../../solutions/store/replicated/take-over.ts');
  'store/replicated/vote': typeof import('../../solutions/store/replicated/vote.ts');
  'store/replicated/write': typeof import('../../solutions/store/replicated/write.ts');
  'workqueue/broker': typeof import('../../solutions/workqueue/broker.ts');
  'workqueue/journal': typeof import('../../solutions/workqueue/journal.ts');
  'workqueue/task-table': typeof import('../../solutions/workqueue/task-table.ts');
}

/** Records, by their class in Python. */
export interface Records {
  'consensus/messages#Message': Message<object> & { type: string };
  'chat/connection#Broadcast': import('../../solutions/chat/connection.ts').Broadcast;
  'chat/journal#JournalRecord': import('../../solutions/chat/journal.ts').JournalRecord;
  'chat/message#ChatMessage': import('../../solutions/chat/message.ts').ChatMessage;
  'chat/message#Draft': import('../../solutions/chat/message.ts').Draft;
  'chat/message#Excerpt': import('../../solutions/chat/message.ts').Excerpt;
  'consensus/effects#ReadAnswer': import('../../solutions/consensus/effects.ts').ReadAnswer;
  'consensus/messages#AppendEntries': import('../../solutions/consensus/messages.ts').AppendEntries;
  'consensus/messages#AppendEntriesResponse': import('../../solutions/consensus/messages.ts').AppendEntriesResponse;
  'consensus/messages#LogEntry': import('../../solutions/consensus/messages.ts').LogEntry;
  'consensus/messages#RequestVote': import('../../solutions/consensus/messages.ts').RequestVote;
  'consensus/messages#RequestVoteResponse': import('../../solutions/consensus/messages.ts').RequestVoteResponse;
  'consensus/state#PendingRead': import('../../solutions/consensus/state.ts').PendingRead;
  'consensus/state#PersistentState': import('../../solutions/consensus/basic-state.ts').PersistentState;
  'messaging/messages#Message': import('../../solutions/messaging/messages.ts').Message;
  'messaging/retry#Timing': import('../../solutions/messaging/retry.ts').Timing;
  'store/partitioned/entry#Change': import('../../solutions/store/partitioned/entry.ts').Change;
  'store/partitioned/entry#Entry': import('../../solutions/store/partitioned/entry.ts').Entry;
  'store/partitioned/journal#PendingChange': import('../../solutions/store/partitioned/journal.ts').PendingChange;
  'store/partitioned/journal#Remembered': import('../../solutions/store/partitioned/journal.ts').Remembered;
  'store/partitioned/messages#Network': import('../../solutions/store/partitioned/messages.ts').Network;
  'store/partitioned/ring#Point': import('../../solutions/store/partitioned/ring.ts').Point;
  'store/partitioned/ring#RingState': import('../../solutions/store/partitioned/ring.ts').RingState;
  'store/replicated/election#ElectionListener': import('../../solutions/store/replicated/election.ts').ElectionListener;
  'store/replicated/entry#Change': import('../../solutions/store/replicated/entry.ts').Change;
  'store/replicated/entry#ReplicationLogEntry': import('../../solutions/store/replicated/entry.ts').ReplicationLogEntry;
  'store/replicated/journal#Remembered': import('../../solutions/store/replicated/journal.ts').Remembered;
  'store/replicated/take-over#LogPart': import('../../solutions/store/replicated/take-over.ts').LogPart;
  'store/replicated/vote#VoteRequest': import('../../solutions/store/replicated/vote.ts').VoteRequest;
  'store/replicated/vote#Voter': import('../../solutions/store/replicated/vote.ts').Voter;
  'workqueue/lease#Entry': import('../../solutions/workqueue/lease.ts').Entry;
  'workqueue/task#BrokerSettings': import('../../solutions/workqueue/task.ts').BrokerSettings;
  'workqueue/task#Task': import('../../solutions/workqueue/task.ts').Task;
}

/** A class or a function: `messaging/inbox#Inbox`. */
export type Export = { [File in keyof Files]: `${File}#${keyof Files[File] & string}` }[keyof Files];

export type Exported<Name> = Name extends `${infer File extends keyof Files}#${infer Key}`
  ? Files[File][Key & keyof Files[File]]
  : never;

/** What a class or a function creates. */
export type Created<Name extends Export> = Product<Exported<Name>>;

export type Product<Creator> = Creator extends (...args: never) => infer Result
  ? Result
  : Creator extends { prototype: infer Instance }
    ? Instance
    : never;

/** TypeScript hides the parameters of a private constructor. Each of ours takes only the place where it stores data. */
export type ArgumentsOf<Name extends Export> =
  Exported<Name> extends ((...args: infer Args) => unknown) | (new (...args: infer Args) => unknown)
    ? Args
    : [storage: Storage];

type Storage = Created<'shared/storage#Storage'>;
type Leadership = Created<'store/replicated/leadership#Leadership'>;
type Listener = Records['store/replicated/election#ElectionListener'];

/** The name of a chat's client. */
export type Window = `${'alice' | 'bob' | 'carol' | 'guest' | 'window'}${number}`;

/** The given objects whose methods a test case can call. */
export interface Objects {
  [window: Window]: Created<'chat/connection#Connection'>;
  broker: Created<'workqueue/broker#Broker'>;
  buffer: Created<'chat/ordering-buffer#OrderingBuffer'>;
  coordinator: Created<'store/partitioned/coordinator#Coordinator'>;
  election: Created<'store/replicated/election#Election'>;
  inbox: Created<'messaging/inbox#Inbox'>;
  keyValues: Created<'store/replicated/key-values#KeyValues'>;
  log: Created<'store/replicated/replication-log#ReplicationLog'>;
  machine: Created<'consensus/state-machine#StateMachine'>;
  membership: Created<'store/partitioned/membership#Membership'>;
  others: Pick<Fakes, 'work'>;
  reads: Created<'store/replicated/reads#Reads'>;
  replica: Created<'store/partitioned/replica#Replica'>;
  room1: Created<'chat/numbered-room#NumberedRoom'>;
  room2: Created<'chat/numbered-room#NumberedRoom'>;
  rooms: Created<'chat/rooms#Rooms'>;
  state: Created<'store/replicated/node-state#NodeState'>;
  tasks: Created<'workqueue/task-table#TaskTable'>;
}

export interface Sample<Name extends Export> {
  returned: Created<Name>;
  args: ArgumentsOf<Name>;
}

export interface Samples {
  [read: `read${number}`]: Sample<'consensus/reads#linearizableRead'>;
  built: Sample<'store/partitioned/ring#buildRing'>;
  replayed: Sample<'workqueue/journal#replay'>;
}

/** Everything that can be in a test case's `given`. A name that several systems use has a union. */
export interface Given extends Objects, Samples {
  [entry: `entry ${number} of term ${number}`]: Records['consensus/messages#LogEntry'];
  cutOff: Leadership;
  firstLeadership: Leadership;
  journal: Created<`${'chat' | 'store/replicated' | 'workqueue'}/journal#Journal`>;
  leadership: Leadership;
  node: Created<'consensus/state#createState'>;
  peers: Created<'store/replicated/rpc#Peers'>;
  reaches: Fakes['reaches'];
  secondLeadership: Leadership;
  storage: Storage;
}

/** The function that each fake or spy replaces. A name that several systems use has a union. */
export interface Fakes
  extends Pick<Leadership, 'confirm' | 'isOnAll' | 'isOnMajority' | 'isReady' | 'sendToFollowers' | 'store'>,
    Pick<Created<'store/replicated/quorum#Quorum'>, 'lastLogIndex'>,
    Pick<Objects['keyValues']['applied'], 'reaches'>,
    Pick<Socket, 'bufferedBytes'>,
    Pick<Storage, 'sync'>,
    Listener {
  [close: `${Window}.close`]: Socket['close'];
  [send: `${Window}.send`]: Socket['send'] | Socket['sendAndWait'];
  announce: ArgumentsOf<'chat/on-close#onClose'>[2];
  append: Storage['append'] | Leadership['append'];
  attempt: ArgumentsOf<'messaging/retry#sendWithRetry'>[1];
  giveUp: ArgumentsOf<'chat/heartbeat#sweep'>[2];
  handle: ArgumentsOf<'messaging/inbox#Inbox'>[0];
  isSafe: ArgumentsOf<'store/replicated/write#write'>[3];
  leadership: ArgumentsOf<'store/replicated/reads#Reads'>[3];
  loseMajority: ArgumentsOf<'store/replicated/leadership#Leadership'>[6];
  readHistory: ArgumentsOf<'chat/catch-up#catchUp'>[3];
  register: ArgumentsOf<'chat/catch-up#catchUp'>[2];
  seeTerm: ArgumentsOf<'store/replicated/rpc#Peers'>[2];
  send: Records['store/partitioned/messages#Network']['send'] | Send;
  sendHistory: ArgumentsOf<'chat/catch-up#catchUp'>[4];
  timestamp: ArgumentsOf<'store/partitioned/coordinator#Coordinator'>[4];
  trace: Created<'shared/trace#Trace'>['say'];
  wallClock: ArgumentsOf<'workqueue/broker#Broker'>[2];
  /** Whatever else a node does. */
  work: () => void;
}

/** The errors that a check can ask about. */
export type ErrorClass =
  | 'chat/frames#FrameError'
  | 'messaging/retry#DeadlinePassed'
  | 'shared/http-error#HttpError'
  | 'shared/rpc-client#NoAnswer';

/** The keys of each member of a union. */
export type KeyOf<T> = T extends unknown ? keyof T & string : never;

/** A field of any record or result. */
export type Field = KeyOf<
  | Records[keyof Records]
  | Given['node']
  | Created<'consensus/effects#Effects'>
  | Awaited<ReturnType<Objects['broker']['enqueue' | 'lease']>>
>;
