import { globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { isWindows } from '../../../src/machine/system.ts';
import { sessionTarget } from '../../../src/session/session-target.ts';
import { createSessionStack } from '../../../src/stack/session-stack.ts';
import type { Stack } from '../../../src/stack/stack.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe('in Docker', () => {
  async function start(): Promise<Stack> {
    const workspace = await temporaryFolder();
    await writeTree(workspace, { 'typescript/Dockerfile': 'FROM scratch' });
    const { composeFile, ...target } = sessionTarget(workspace, await loadLesson(7), ['typescript']);
    const stack = await createSessionStack({ ...target, runtime: 'docker', ownPorts: true, report() {} });
    onTestFinished(() => stack.remove());
    await stack.run(stack.services);
    return stack;
  }

  test.for(['127.0.0.1', 'localhost', ...(isWindows ? [] : ['0.0.0.0', 'a socket'])])(
    'with an engine at %s, the nodes and the proxy are published only on loopback',
    async (host) => {
      const engine = await MadeUpEngine.start(
        host === 'a socket' ? join(await temporaryFolder(), 's') : host,
      );
      const { project } = await start();
      expect(engine.created).toHaveLength(3);
      for (const { HostConfig } of engine.created) {
        const published = Object.values(HostConfig!.PortBindings).flat();
        expect(published).toEqual([{ HostIp: '127.0.0.1', HostPort: expect.any(String) }]);
        expect(HostConfig!.NetworkMode).toBe(`${project}-proxy`);
        expect(HostConfig).not.toHaveProperty('PublishAllPorts');
      }
    },
  );

  test("each stack gets its own long token, which is only in the proxy's environment", async () => {
    const engine = await MadeUpEngine.start();
    const [token, other] = [await start(), await start()].map(({ placement }) => placement.control!.token);
    expect(token).toMatch(/^[\da-f]{32}$/);
    expect(token).not.toBe(other);
    const [{ Env, ...proxy } = {}, ...others] = engine.created;
    expect(String(Env)).toContain(token);
    expect(JSON.stringify([proxy, others])).not.toContain(token);
  });

  test("the course's Compose files publish only on loopback, for docker compose up", async () => {
    const files = globSync('compose/*/docker-compose.yml', { cwd: packagePath() });
    expect(files).not.toEqual([]);
    for (const file of files) {
      const { services } = parse(await readFile(packagePath(file), 'utf8'), { merge: true });
      for (const port of Object.values<{ ports?: string[] }>(services).flatMap(({ ports = [] }) => ports))
        expect(port, file).toMatch(/^127\.0\.0\.1:/);
    }
  });
});
