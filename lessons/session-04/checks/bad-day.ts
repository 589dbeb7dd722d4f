import type { Check } from '../../../src/verify/authoring.ts';
import { surviveBadDay } from '../../store/log-model.ts';
import { NODES } from '../../store/nodes.ts';
import { underNemesis } from '../../store/settings.ts';

export const check: Check = {
  id: 'bad-day',
  property:
    'Whatever happens to nodes and links, no acknowledged write is lost, and a healthy majority serves its clients',
  hints: [
    'Follow the faults in the timeline. After one of them, did a node forget something, or act on old news?',
    'Find the entry in the timeline: which nodes had it on disk, and which leader came next?',
  ],
  chapter: 'data-store/06-replication.md#who-next',
  world: 'rough',
  deepSeeds: 12,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: NODES,
  sizes: [3, 4, 5, 7],
  deepSizes: [2, 3, 3, 4, 5, 6],
  ...underNemesis,
  run: (context) => surviveBadDay(context, { hasLevels: false }),
};
