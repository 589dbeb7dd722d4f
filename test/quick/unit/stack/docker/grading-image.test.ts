import { readdir } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { isLinux } from '../../../../../src/machine/system.ts';
import { gradingDockerfile } from '../../../../../src/stack/docker/grading-image.ts';
import { sharedLibraries } from '../../../../../src/stack/docker/shared-libraries.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

// This machine plays Node's image. matrix/platforms/grading-images.test.ts builds the real thing.
test.runIf(isLinux)(
  "Node takes every library that it needs to Python's image, but not its loader",
  { tags: 'ldd' },
  async () => {
    const bases = { NODE_IMAGE: 'node-image', PYTHON_IMAGE: 'python-image' };
    const dockerfile = gradingDockerfile(bases, { compilers: [], additions: '' });
    const [inNodeImage = '', inPythonImage] = dockerfile.split('FROM python-image');
    const [, stage] = /^FROM node-image AS (\S+)/.exec(inNodeImage) ?? [];
    const [, folder] = /^WORKDIR (\S+)/m.exec(inNodeImage) ?? [];
    expect(inPythonImage).toContain(`COPY --from=${stage} ${folder} /usr/lib\n`);

    const [, ...args] = JSON.parse(/^RUN (.*)/m.exec(inNodeImage)![1]!);
    const cwd = await temporaryFolder();
    await execa(process.execPath, args, { cwd });
    const { libraries } = await sharedLibraries([process.execPath]);
    const needed = [...libraries.keys()].sort();
    expect(needed).not.toEqual([]);
    expect((await readdir(cwd)).sort()).toEqual(needed);
  },
);
