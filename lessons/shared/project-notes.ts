/**
 * The contract is written for whole programs. Where a section's first paragraph speaks of files, HTTP, or settings that
 * a project's plumbing handles, its stages add one of these notes. Names are converted for Python, as in a hint.
 */
import type { ProjectNotes } from '../../src/verify/authoring.ts';

const WORK_QUEUE = {
  'workqueue.md#task':
    'The plumbing reads the body, generates a missing id, and sends what you return. For the 404, throw an `HttpError`.',
  'workqueue.md#list': 'The plumbing reads the query, and passes `status` and `limit` to `listTasks`.',
  'workqueue.md#same-id':
    '`enqueue` returns whether it added the task (201) or found it (200). For the 409, throw an `HttpError`.',
  'workqueue.md#lease': '`settings.leaseMs` is LEASE_MS. For the 204, return undefined.',
  'workqueue.md#wait':
    '`lease` gets `waitMs`. For the 204, return undefined. Pause with `await`: {a busy loop|time.sleep} blocks all requests.',
  'workqueue.md#hang-up': "In `lease`, `gone()` tells you whether the worker's connection is closed.",
  'workqueue.md#report': 'Each report calls the method with its name. `settings.leaseMs` is LEASE_MS.',
  'workqueue.md#holder': 'For a 409 or a 404, throw an `HttpError` with that status and code.',
  'workqueue.md#failed-delivery':
    '`backoffMs` in `{task.ts|task.py}` computes the pause. `settings` has both variables.',
  'workqueue.md#expiry': '`settings.leaseMs` is LEASE_MS. The plumbing starts no timers for you.',
  'workqueue.md#disk':
    'Call `storage.append(record)`, and then `await storage.sync()`. After a restart, `{constructor|__init__}` gets the `records`.',
  'workqueue.md#crash':
    "A change survives once you've appended a record of it, and `await storage.sync()` has returned.",
  'workqueue.md#dead-letters':
    '`settings.maxRetries` is MAX_RETRIES. That request calls `retry`. For the 409, throw an `HttpError`.',
  'workqueue.md#workers':
    '`worker.send` finds the broker, and posts to it once. `worker.receive` does a task, and returns its result.',
  'workqueue.md#work':
    '`worker.receive` does that work, and throws if it fails. `worker.leaseMs` is LEASE_MS.',
  'workqueue.md#repeat':
    "`worker.send` tries once, and returns undefined if there's no response. `worker.pause` waits. The producer is already done.",
  'workqueue.md#two-at-once':
    'Other requests and your timers can run at each `await`, such as `await storage.sync()`.',
  'workqueue.md#stopping':
    'On SIGTERM, the plumbing calls `stop`, and then closes the server and the journal. For the 204, `lease` returns undefined.',
};

const STORE = {
  'store.md#heartbeat':
    '`onTerm` runs first, and then `onHeartbeat`. `/health` shows `state.term`, `state.role`, and `state.leader`.',
  'store.md#votes':
    '`onTerm` runs first, and then `onRequestVote`, which returns only the `data` of the response.',
  'store.md#elections':
    'The times are `settings.electionMinMs` and `settings.electionMaxMs`. Send to `peers.names` with `peers.call`.',
  'store.md#leading': '`settings.heartbeatMs` is HEARTBEAT_MS. Catch `NoAnswer` from each `peers.call`.',
  'store.md#log':
    '`write` returns the version. `keyValues.get` sees an entry only after `keyValues.commit`: for now, call that at once.',
  'store.md#replicate': '`log.merge` adds the entries.',
  'store.md#sending': '`log.batchFrom` returns as many entries as fit into one message.',
  'store.md#to-the-leader':
    'Return undefined from `write` or `read`. The plumbing forwards the request to `state.leader`, or sends the 503.',
  'store.md#terms':
    '`onTerm` gets the term of every message and response. The plumbing puts `state.term` into your responses.',
  'store.md#vote-on-disk':
    '`await state.sync()` puts the term and the vote on disk. The plumbing loads them.',
  'store.md#fitting':
    '`log.merge` keeps and truncates entries by this rule, and `await log.sync()` puts them on disk.',
  'store.md#commit':
    'Commit with `keyValues.commit`. `write` can wait with `keyValues.applied.reaches`, up to `settings.requestTimeoutMs`.',
  'store.md#new-leader':
    '`settings.requestTimeoutMs` is REQUEST_TIMEOUT_MS. For the 503, `throw noQuorum(message)`.',
  'store.md#stepping-down':
    '`settings.electionMaxMs` is ELECTION_MAX_MS. Once `state.leader` is null, the plumbing sends the 503.',
  'store.md#leading-again': 'For such a write, throw an `HttpError` with a 504.',
  'store.md#eventual':
    "`read` gets the `level`. `keyValues.commit` applies the log, and `keyValues.get` returns what's applied.",
  'store.md#ack':
    '`write` gets that as `ack`. If the wait takes longer than `settings.requestTimeoutMs`, throw an `HttpError` with a 504.',
  'store.md#session':
    '`read` gets the `token`, and returns undefined to forward the read. `settings.sessionWaitMs` is SESSION_WAIT_MS.',
  'store.md#quorum':
    '`onLastLogIndex` responds to that message, and `gather` asks the others. For the 503, `throw noQuorum(message)`.',
  'store.md#strong': '`gather` sends a round to `peers.names`. For the 503, `throw noQuorum(message)`.',
  'store.md#lag': 'Call `state.heardFromLeader`. The plumbing works out the rest.',
};

const CHAT = {
  'chat.md#frames':
    'The plumbing reads each frame, and calls `onPing` for a ping. Respond with `socket.send(toText(frame))`.',
  'chat.md#message': '`newMessage` adds the id, and `wallClock(context.config)` is the time.',
  'chat.md#presence': 'For `lastSeen`, note the time in `onConnect` and in `onPing`.',
  'chat.md#http-api': 'The plumbing calls `listRooms` and `presenceIn`, and sends what they return.',
  'chat.md#offline':
    'The plumbing calls `onClose` once for each connection that closes or breaks, even while `onJoin` is waiting.',
  'chat.md#rooms': 'For that frame, throw a `FrameError`. The plumbing adds the two ids.',
  'chat.md#broken-connections':
    '`health` returns `connections`, and the plumbing adds the rest. `onConnect` and `onClose` tell you who comes and goes.',
  'chat.md#heartbeat':
    'In `start`, set a timer with `every`. `context.settings` has `heartbeatMs` and `presenceTimeoutMs`.',
  'chat.md#half-open':
    'After your own `socket.close`, it can take seconds until the plumbing calls `onClose`.',
  'chat.md#slow-reader':
    '`socket.bufferedBytes()` is how much is waiting, and `context.settings.maxBufferBytes` is the limit.',
  'chat.md#messages': 'The plumbing reads the query, and passes `after` and `limit` to `messagesIn`.',
  'chat.md#durability':
    'Call `context.journal.append(record)`, and then `await context.journal.sync()`. After a restart, read `context.records`.',
  'chat.md#sequencer':
    'The plumbing has the ring, so ask `context.servers.sequencerOf(roomId)`. `listRooms` returns the two new fields.',
  'chat.md#publish':
    "The plumbing refuses other servers' rooms, and calls `onPublish`, which returns the message.",
  'chat.md#forward': '`context.servers.publish(to, draft)` sends that request, and returns the message.',
  'chat.md#subscribe':
    "The plumbing refuses other servers' rooms, and calls `onSubscribe`, which returns an `Excerpt`.",
  'chat.md#copy':
    '`context.servers.subscribe(to, roomId, after)` asks once. Both `onJoin` and `messagesIn` need the copy.',
  'chat.md#deliver':
    "`context.servers.deliver(to, messages)` sends that request, and the other server's plumbing calls `onDeliver`.",
  'chat.md#renew':
    '`context.settings.subscribeMs` is SUBSCRIBE_MS, for a timer in `start`. A request that fails throws `NoAnswer`.',
  'chat.md#gaps':
    'For the 200, `onDeliver` returns `{true|True}`. `context.servers.subscribe` gets the missing messages.',
  'chat.md#unavailable':
    'In both cases, `context.servers` throws `NoAnswer`. Catch it, and throw a `FrameError`, which also gives the 503.',
  'chat.md#long-history':
    'Send `joined` with `await socket.sendAndWait(...)`, so that `socket.bufferedBytes()` leaves the history out.',
  'chat.md#remote-presence': 'The plumbing passes each list to `onPresence`, and sends the 200.',
  'chat.md#share-presence':
    'Call `context.servers.tellPresence` for each of `context.servers.names`. `context.settings` has both times.',
};

const RAFT = {
  'consensus.md#raft-messages':
    '`step` gets each message as a `{request|Request}` input. Put your response in `effects.reply`.',
  'consensus.md#remembering': 'Set `effects.persist`. The shell saves and loads all three.',
  'consensus.md#timeout':
    'On `{electionTimeout|ElectionTimeout}`, set `effects.persist` to save, and `effects.resetElectionTimer` to start over.',
  'consensus.md#candidates':
    '`createState` gets the names as `peers`. Put the requests in `effects.send`, and the shell does the rest.',
  'consensus.md#timer': 'Set `effects.resetElectionTimer` to restart it.',
  'consensus.md#winning':
    'Each vote arrives as a `{response|Response}` input. To lead, set `node.state` and `node.leader`.',
  'consensus.md#leading':
    'Every HEARTBEAT_MS, a leader gets a `{heartbeatTimeout|HeartbeatTimeout}` input. Put the heartbeats in `effects.send`.',
  'consensus.md#stepping-down':
    'The shell stops the heartbeats. Once the election timer has fired, only `effects.resetElectionTimer` starts it again.',
  'consensus.md#no-majority':
    'A leader gets the `{electionTimeout|ElectionTimeout}` input, too, as long as you keep setting `effects.resetElectionTimer`.',
  'consensus.md#conflicts': 'Set `effects.persist` whenever the log changes.',
  'consensus.md#follower-commit': 'Put them in `effects.apply`, and raise `node.lastApplied`.',
  'consensus.md#first-entry':
    '`createState` gets the limit as `maxEntriesPerAppend`. Set `effects.persist` for the new entry.',
  'consensus.md#leader-commit':
    "The leader's own copy is on disk if you set `effects.persist` when you added the entry.",
  'consensus.md#command':
    "It's a `{propose|Propose}` input. Set `effects.proposed`. The shell responds once the entry is in `effects.apply`.",
  'consensus.md#not-leader':
    'Leave `effects.proposed` null. The plumbing then responds with the 421, and names `node.leader`.',
  'consensus.md#local': 'The copy is your `StateMachine`. A local read calls its `get`.',
  'consensus.md#writes':
    'A write responds with the `Outcome` of `apply`. A GET is a `{read|Read}` input, which you confirm in `effects.reads`.',
  'consensus.md#reads':
    'Confirm a read in `effects.reads`, in a later step. If that takes too long, the plumbing sends the 503.',
  'consensus.md#new-leader': "A read waits as long as its id isn't in `effects.reads`.",
  'consensus.md#any-node':
    'The plumbing forwards a write if `effects.proposed` is null, and a read if a follower returns it as not confirmed.',
  'consensus.md#compare-and-set':
    'For the 409, `apply` returns the result "mismatch", with what the key holds in `held`.',
  'consensus.md#append':
    '`apply` returns the whole new value in `held`, or the result "mismatch" for the 409.',
  'consensus.md#once': '`apply` returns the same `Outcome` again, or "stale_request".',
};

export const notes: ProjectNotes = { workqueue: WORK_QUEUE, store: STORE, chat: CHAT, consensus: RAFT };
