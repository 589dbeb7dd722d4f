import { expect } from 'vitest';
import { writeTree } from './course-fixture.ts';
import { json } from './dsc.ts';
import type { StatusOutput } from './outputs.ts';
import { NODE_SERVER, programWith } from './programs.ts';

export const IGNORES_HOST = NODE_SERVER.replace(', HOST);', ');');

const EXPLANATION = /was stopped, because it listens on every interface.*?HOST/gs;

/** Runs each command with this server, and expects it to fail and to leave no node running. */
export async function expectStopped(server: string, commands: string[], explanation = EXPLANATION) {
  const { run, code } = await programWith({ 'main.ts': NODE_SERVER }, 'process');
  expect((await run('start')).exitCode).toBe(0);
  await writeTree(code, { 'main.ts': server });
  for (const command of commands) {
    const { stdout, stderr, exitCode } = await run(...command.split(' '));
    expect(`${stdout}${stderr}`.replace(/\s+/g, ' ').match(explanation), command).toHaveLength(1);
    expect(exitCode, command).toBe(1);
    const { nodes } = json<StatusOutput>(await run('status', '--json'));
    expect(
      nodes.map(({ state }) => state.status),
      command,
    ).not.toContain('running');
    expect((await run('status')).stdout, command).not.toContain("dsc didn't kill it");
  }
}
