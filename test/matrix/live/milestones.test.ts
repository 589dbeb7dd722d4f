import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import type { SystemName } from '../../../src/course/lessons/lesson.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { PROJECT_SESSIONS, projectFolder, writeMilestone } from '../../support/projects.ts';

const SHOWN: Partial<Record<SystemName, RegExp>> = {
  workqueue: /"status": "processing".*"worker": "me"/s,
  store: /was killed.*is the leader in term/s,
  chat: /#1 ann: hello/,
  consensus: /was killed.*is the leader in term/s,
};

test.each(PROJECT_SESSIONS.filter(({ session, project }) => session === project.sessions[0]))(
  "session $session's first code in $language reaches exactly the milestone, and its commands show it at work",
  async ({ session, language, project }) => {
    const { course, program } = await projectFolder(session, language);
    onTestFinished(async () => void (await dsc(['stop'], course)));
    // A learner's nodes were started with the skeleton.
    await dsc(['start', String(session), '--runtime', 'process'], course);
    await writeMilestone(program, language);
    const { results, milestone } = json<VerifyOutput>(await dsc(['verify', '--simulated', '--json'], course));
    expect(results.findIndex(({ verdict }) => verdict !== 'pass')).toBe(project.milestone.stages);

    const wordsOf = (command: string) => command.split(' ').slice(1);
    const { system, withoutLeader } = await loadLesson(session);
    for (const nodes of ['with old code', 'stopped']) {
      if (nodes === 'stopped') await dsc(['stop'], course);
      expect((await dsc(wordsOf(milestone!.start), course)).exitCode, nodes).toBe(0);
      // On a busy machine, the first election can take longer than `kill-leader` waits.
      if (!withoutLeader)
        await expect.poll(async () => (await dsc(['status'], course)).stdout).toMatch(/running.* leader/);
      const options = { cwd: course, env: TEST_ENVIRONMENT, input: 'hello\n' };
      const { stdout } = await execa(
        'node',
        [packagePath('bin/dsc.js'), ...wordsOf(milestone!.command)],
        options,
      );
      expect(stdout, nodes).toMatch(SHOWN[system]!);
    }
  },
  300_000,
);
