import { appendFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { readCompose } from '../../../src/stack/compose/read-compose.ts';
import { COMPILED_PROGRAM, COMPILER_ERROR } from '../../support/compiled-program.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { COMPOSE_FILE, DockerProject } from '../../support/docker-stack.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const FROM_NODE = 'ARG NODE_IMAGE\nFROM $NODE_IMAGE';

/** A project whose nodes are built from these files. */
async function projectWith(files: Record<string, string>) {
  const folder = await temporaryFolder();
  await writeTree(folder, files);
  const project = await DockerProject.make();
  onTestFinished(() => project.remove());
  Object.assign(project.variables, { NODE1_CODE: folder, NODE2_CODE: folder, NODE3_CODE: folder });
  const model = await readCompose(COMPOSE_FILE, { environment: project.variables });
  return {
    folder,
    project,
    build: (signal?: AbortSignal) => project.runtime.prepare(model, () => {}, signal),
    /** What a command prints in the image, as the nodes' user. */
    async inImage(command: string) {
      const options = ['--rm', '--user=10001', '--network=none', '--entrypoint=sh'];
      return (await execa`docker run ${options} ${project.project}-node1 -c ${command}`).stdout;
    },
  };
}

test('projects with the same layers are edited, built, and removed at once, and never repeat an earlier step', async () => {
  const Dockerfile = `${FROM_NODE} AS build
RUN node -p "Math.random()" >/fetched
ENV A=1
COPY code /
FROM $NODE_IMAGE
COPY --from=build /fetched /
ENV B=1
COPY --from=build /code /`;
  const editOften = async (versions: string) => {
    const { folder, project, build, inImage } = await projectWith({ Dockerfile });
    let fetched: string | undefined;
    for (const [round, version] of [...versions].entries()) {
      await writeFile(join(folder, 'code'), version);
      await build();
      fetched ??= await inImage('cat /fetched');
      expect(await inImage('cat /fetched /code')).toBe(`${fetched}\n${version}`);
      if (round % 3 !== 2) continue;
      await project.runtime.remove();
      expect(await project.leftovers()).toEqual([]);
    }
  };
  await Promise.all(['122231453', '132241155'].map(editOften));
});

test("BuildKit's syntax works, and .dockerignore counts", async () => {
  const { build, inImage } = await projectWith({
    Dockerfile: `${FROM_NODE}\nRUN --mount=type=cache,target=/cache true\nCOPY --chmod=755 . /code`,
    '.dockerignore': '# Private\r\n**/*.key\r\nnotes\r\n!notes/kept\r\n',
    'bin/run': 'cd /code; echo */*',
    'bin/secret.key': '',
    'notes/kept': '',
    'notes/other': '',
  });
  await build();
  expect(await inImage('/code/bin/run')).toBe('bin/run notes/kept');
});

test("neither a compiler's error nor a broken Dockerfile removes the running nodes", async () => {
  const { folder, project } = await projectWith(COMPILED_PROGRAM);
  const stack = await project.stack();
  await stack.run(['node1']);
  await writeFile(join(folder, 'source.txt'), 'wrong');
  await expect(stack.prepare(() => {})).rejects.toMatchObject(COMPILER_ERROR);
  await expect(project.stack()).rejects.toMatchObject(COMPILER_ERROR);
  await writeFile(join(folder, 'source.txt'), 'two');
  await appendFile(join(folder, 'Dockerfile'), 'EXPOSE x\n');
  await expect(project.stack()).rejects.toMatchObject({
    code: 'build-failed',
    fix: expect.stringContaining('Dockerfile'),
  });
  await stack.restart('node1');
  expect(await stack.health('node1', 20_000)).toMatchObject({ source: 'one' });
  await stack.remove();
});

test("a build step that can't reach the network isn't a mistake in the code", async () => {
  const Dockerfile = `${FROM_NODE} AS build\nCOPY . /app\nRUN --network=none ["node", "-e", "fetch('http://packages.invalid')"]`;
  const { build } = await projectWith({ Dockerfile });
  await expect(build()).rejects.toMatchObject({ code: 'build-offline', exitCode: 3 });
});

test('an endless build can be canceled', async () => {
  const Dockerfile = `${FROM_NODE}\nRUN node -e "setInterval(() => {}, 1000)"`;
  const { build, project } = await projectWith({ Dockerfile });
  await expect(build(AbortSignal.timeout(1_500))).rejects.toMatchObject({ name: 'TimeoutError' });
  expect(await project.leftovers()).toEqual([]);
});
