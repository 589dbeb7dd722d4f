import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { replaceIn } from '../support/checkout.ts';
import { courseIn, courseOnCallIn } from '../support/course-folder.ts';
import { dsc, json } from '../support/dsc.ts';
import {
  expectLoadFailure,
  judge,
  placeOf,
  shownIn,
  verifyIn,
  write,
  writingIn,
} from '../support/half-written.ts';
import { reproduce } from '../support/incidents.ts';
import type { VerifyOutput } from '../support/outputs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** The four rules for code that's half written (docs/ARCHITECTURE.md), in a project and in an incident. */
export function halfWrittenOnOtherTracks(lang: 'ts' | 'py'): void {
  const { language, print, pick, addHelper } = writingIn(lang);

  describe("a project's method", () => {
    async function begun(...lines: string[]) {
      const course = await courseIn(await temporaryFolder(), '2', '--from-scratch', '--lang', lang);
      const file = join(course, `workqueue/workqueue/queue.${lang}`);
      await write(file, 'enqueue', ...lines);
      return { file, verify: () => judge(course, '--simulated') };
    }

    test('that prints above the stub is one to finish', async () => {
      const { verify } = await begun(print('payload'), 'STUB');
      expect((await verify()).screen).toMatch(
        /Finish enqueue .* Delete that line .* Printed broker \| mine test/,
      );
    });

    test('that has its own stub is one to finish', async () => {
      const { verify } = await begun(pick("throw new Error('TODO');", 'raise NotImplementedError'));
      expect((await verify()).screen).toMatch(/Finish enqueue .* Replace it with your code/);
    });

    test('that returns nothing is named, and its prints come before our stack frames', async () => {
      const { file, verify } = await begun(print('payload'));
      const { screen } = await verify();
      expect(screen).toContain(`${await placeOf(file, ' enqueue(')} Our code crashed`);
      expect(screen).toMatch(/the result of your enqueue\..* Printed broker \| mine test/);
    });

    test('that crashes in a new file gets that line', async () => {
      const { file, verify } = await begun('return find(payload)');
      await addHelper(file, pick('./helpers.ts', 'workqueue.helpers'));
      expect((await verify()).screen).toMatch(/Where \S+helpers\.\w+:2 /);
    });

    test("with half a line doesn't load", async () => {
      expectLoadFailure(await (await begun('task = ', 'STUB')).verify());
    });
  });

  describe("an incident's fix", () => {
    async function begun(...lines: string[]) {
      const course = await courseOnCallIn(await temporaryFolder(), '1', '--lang', lang);
      const folder = join(course, 'on-call', 'session-1');
      await reproduce(folder, '1');
      const file = join(folder, language, `messaging/retry.${lang}`);
      await replaceIn(
        file,
        /^( +)((const )?ceiling\b)/m,
        `${lines.map((line) => `$1${line}\n`).join('')}$1$2`,
      );
      return { file, verify: async () => shownIn(course, await verifyIn(folder)) };
    }

    test('shows its prints, and no place while it has no error', async () => {
      const { screen } = await (await begun(print('failures'))).verify();
      expect(screen).toMatch(/Reproduced: .* Printed node1 \| mine 0/);
      expect(screen).not.toContain('Where');
    });

    test("that reaches a starter's line isn't a function to write, and gets that line", async () => {
      const stub = pick(
        "throw new Error('not implemented: backoff');",
        'raise Exception("not implemented: backoff")',
      );
      const { file, verify } = await begun(stub);
      const { first, screen } = await verify();
      expect(first?.outcome.kind).toBe('broken');
      expect(screen).toContain(await placeOf(file, 'not implemented'));
    });

    test('that crashes in a new file gets that line', async () => {
      const { file, verify } = await begun('find(failures);');
      await addHelper(file, pick('./helpers.ts', 'messaging.helpers'));
      expect((await verify()).screen).toMatch(/Error node\d printed .* Where \S+helpers\.\w+:2 /);
    });

    test('has paths that exist from its own folder', async () => {
      const { file } = await begun(print('failures'));
      const folder = join(file, '../../..');
      const result = json<VerifyOutput>(await dsc(['oncall', '1', '--json'], folder));
      expect((await shownIn(folder, result)).screen).toContain('The files are in this folder.');
    });

    test("with an open parenthesis doesn't load", async () => {
      expectLoadFailure(await (await begun('pause = min(')).verify());
    });
  });
}
