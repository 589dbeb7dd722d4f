import { FAULTS } from '../stack/faults/fault.ts';
import { STEP_ARGUMENTS } from './step.ts';

/** The steps that break or repair live nodes, with their arguments, and what they do. */
export const LIVE_STEPS = {
  ...FAULTS,
  'lose-reply': { args: STEP_ARGUMENTS['lose-reply'], does: 'lose the next reply' },
  restart: { args: STEP_ARGUMENTS.restart, does: 'kill these nodes at once, and start them' },
  resume: { args: STEP_ARGUMENTS.resume, does: 'let a paused node continue' },
  heal: { args: STEP_ARGUMENTS.heal, does: 'undo everything except kills' },
};

/** The steps of a scenario, each with what it does, for the help, the loop, and the book. */
export const STEPS: readonly (readonly [step: string, does: string])[] = [
  ['call node1 PUT /k value=a', 'send a request, and wait for its response'],
  ['call node1 GET /k &', 'send it, and go on without waiting'],
  ['say alice hello', 'type something in a chat, as alice or bob'],
  ['wait 2s', 'let time pass'],
  ['wait for leader', 'until a node leads, and a majority hears it'],
  ['wait for message <from> <to>', 'until one arrives; you can add a text in it'],
  ...Object.entries(LIVE_STEPS).map(([verb, { args, does }]) => [`${verb} ${args}`.trim(), does] as const),
  ['timeout <node>', 'fire its election timer now (virtual time)'],
  ['power-cut', 'all nodes crash and restart (virtual time)'],
];

export const STEP_NOTES =
  'If the nodes elect a leader, node1 leads at first, and "leader" and "follower" stand for a node that has that role at the moment. ' +
  'Faults add up until you heal. ' +
  'In a call, n:=1 is a number, a==b is in the query, and X-Id:7 is a header. ' +
  'You can also pause, isolate, cut, kill, and restart a person in a chat, and lose a reply to "client".';
