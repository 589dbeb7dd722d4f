/**
 * The contract is written for whole programs. Where a section's first paragraph speaks of files, HTTP, or settings that
 * a project's plumbing handles, its stages add one of these notes. Names are converted for Python, as in a hint.
 */
import type { ProjectNotes } from '../../src/verify/authoring.ts';

const WORK_QUEUE = {};

const STORE = {};

const CHAT = {};

const RAFT = {
  'consensus.md#remembering': 'Set `effects.persist`. The shell saves and loads all three.',
};

export const notes: ProjectNotes = { workqueue: WORK_QUEUE, store: STORE, chat: CHAT, consensus: RAFT };
