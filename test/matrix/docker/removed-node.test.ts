import { expect, onTestFinished, test } from 'vitest';
import { statusOf } from '../../../src/verify/outcome.ts';
import { DockerProject } from '../../support/docker-stack.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { verifyOne } from '../../support/verify-one.ts';

test("the code isn't at fault if someone removes a container during a check", async () => {
  const project = await DockerProject.make();
  onTestFinished(() => project.remove());
  const { outcome } = await verifyOne(await project.stack(), 'node2', async (context) => {
    await project.engine.docker.getContainer(`${project.project}-node2-1`).remove({ force: true });
    await context.node('node2').call('GET', '/health');
  });
  expect(statusOf(outcome)).toBe('environment');
  expect(outcomeAs('inconclusive', { outcome }).why).toContain('node2 was removed during a check.');
});
