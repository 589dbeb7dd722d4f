import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { availableSessions } from '../../../../src/course/lessons/sessions.ts';
import { FROM_SCRATCH, onCall } from '../../../../src/course/workspace/track.ts';
import { FIXED, WHOLE_SYSTEM } from '../../../../src/grade/rubric.ts';
import { packagePath } from '../../../../src/machine/package-root.ts';
import { REPRODUCED } from '../../../../src/on-call/incident-checks.ts';
import { sessionPoints } from '../../../support/points.ts';

const GUIDE = (await readFile(packagePath('book/src/reference/teaching.md'), 'utf8')).replace(/\s+/g, ' ');

test.for(await availableSessions())(
  "the instructors' guide is right about the points of session %i",
  async (session) => {
    const guided = await sessionPoints(session);
    for (const { name } of guided.tasks)
      expect(GUIDE).toContain(
        `each function that's written in the session is worth ${guided.of(name)} points`,
      );
    expect(GUIDE).toContain('The last quarter of the points is for `whole-system`');
    expect(guided.of(WHOLE_SYSTEM)).toBe(guided.total / 4);

    const fromScratch = await sessionPoints(session, FROM_SCRATCH);
    expect(GUIDE).toContain('each stage is worth a point');
    expect(fromScratch.rubric.filter(({ points }) => points !== 1)).toEqual([]);

    const incident = await sessionPoints(session, onCall(`session-${session}`));
    expect(GUIDE).toContain(`reproduces it is worth ${incident.of(REPRODUCED.id)} points, and so is a fix`);
    expect(incident.of(FIXED)).toBe(incident.of(REPRODUCED.id));
  },
);
