/** The simulator replaces parts of Node, so it's tested on the oldest version that we accept, and on today's newest. */
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { everySessionIsSimulated, SESSIONS } from '../../support/every-session.ts';
import { installNode, OLDEST_NODE } from '../../support/other-node.ts';
import { repeats } from '../../support/repeats.ts';

describe.for([OLDEST_NODE, 'latest'])('on Node %s', (version) => {
  async function node(words: string[]) {
    const folder = await installNode(version);
    const env = { ...TEST_ENVIRONMENT, PATH: [folder, process.env.PATH].join(delimiter) };
    return execa(join(folder, 'node'), words, { cwd: packagePath(), env, reject: false, stdin: 'ignore' });
  }

  everySessionIsSimulated('ts', (words) => node(['bin/dsc.js', ...words]), repeats(SESSIONS, 5));

  test("the simulator's own tests pass", async () => {
    const { exitCode, stdout } = await node(['scripts/test.ts', 'test/quick/unit/simulator/node/']);
    expect(exitCode, stdout).toBe(0);
  });
});
