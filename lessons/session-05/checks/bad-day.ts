import type { Check } from '../../../src/verify/authoring.ts';
import { surviveBadDay } from '../../store/log-model.ts';
import { NODES } from '../../store/nodes.ts';
import { underNemesis } from '../../store/settings.ts';

export const check: Check = {
  id: 'bad-day',
  property:
    'Whatever happens to nodes and links, every level keeps its promise, and a healthy majority serves its clients',
  hints: [
    "Which node responded, and was there anything that it hadn't heard about yet?",
    'For a strong read, look at what the leader confirms after the read arrives. For a session, look at how far the node has applied the log.',
  ],
  chapter: 'data-store/07-consistency.md#as-if-there-were-one',
  world: 'rough',
  deepSeeds: 10,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  deepSizes: [2, 3, 3, 4, 5, 6],
  ...underNemesis,
  run: (context) => surviveBadDay(context, { hasLevels: true }),
};
