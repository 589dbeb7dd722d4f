/** The rules that any check of a system can see broken. */
import type { Invariant } from '../../src/verify/authoring.ts';

// The work queue

export const ONE_HOLDER: Invariant = {
  property: 'Only one worker holds a task at a time',
  hint: 'When should the first lease have ended? And can another request run between finding a task and marking it as taken?',
};

export const LEASES_GROW: Invariant = {
  property: "A lease's id is never used twice",
  hint: "What happened between these two leases, and did the task's count of leases survive it? Do its changes reach the disk in order?",
};

export const COMPLETED_IS_FINAL: Invariant = {
  property: 'A completed task is never given out again',
  hint: 'What made this task pending again: a timer, a late report, or a restart?',
};

// The chat

export const IN_ORDER: Invariant = {
  property: "A client gets a room's messages in order, each once",
  hint: 'Where did the server get this message, and did it check that this is the next one for the client?',
};

// Elections and replicated logs (Raft paper, figure 3)

export const ONE_LEADER: Invariant = {
  property: 'No term has two leaders',
  hint: 'Two majorities always share a node. Did a node vote twice in this term, counting its vote for itself, or did a candidate count a vote that it never had?',
};

export const ONE_VOTE: Invariant = {
  property: 'A node votes only once in each term',
  hint: "A candidate's vote for itself counts, too. What happened to the node between its two votes?",
};

export const REMEMBERS_VOTE: Invariant = {
  property: 'A node never forgets its term or its vote',
  hint: 'Were both on disk before the response left? And can anything but a later term clear the vote?',
};

export const ELECTED_BY_MAJORITY: Invariant = {
  property: 'A leader has the votes of a majority',
  hint: 'Which responses did the candidate count? Were they all granted, in this term, and by different nodes?',
};

export const LOGS_MATCH: Invariant = {
  property: 'Logs have no gaps, and agree up to any entry that they share',
  hint: 'Where did this entry come from, and what did the node check before it added it?',
};

export const COMMITTED_BY_MAJORITY: Invariant = {
  property: 'A leader commits only what a majority has',
  hint: 'Which responses did the leader count, and which entries were in the requests that they belong to?',
};

export const COMMITTED_IS_FINAL: Invariant = {
  property: 'A committed entry never changes',
  hint: 'Was the entry committed too early, did a node lose it, or was a node without it elected?',
};

export const APPLIES_COMMITTED: Invariant = {
  property: "A node applies only what's committed, and commits only what's in its log",
  hint: 'Did one of these indexes go up too far, or did the log get shorter?',
};
