import { join } from 'node:path';
import { expect, test } from 'vitest';
import { courseIn } from '../support/course-folder.ts';
import { expectLoadFailure, judge, write, writingIn } from '../support/half-written.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** @returns a function that makes a course folder, with these lines in session 1's first function */
export function begunBackoffIn(lang: 'ts' | 'py') {
  const { language, pick } = writingIn(lang);
  return async (...lines: string[]) => {
    const folder = await courseIn(await temporaryFolder(), '1', '--lang', lang);
    const file = join(folder, language, `messaging/retry.${lang}`);
    await write(file, 'backoff', ...lines);
    return { file, verify: (...more: string[]) => judge(folder, pick('backoffMs', 'backoff_ms'), ...more) };
  };
}

/** The four rules for code that's half written (docs/ARCHITECTURE.md), in a function. */
export function halfWrittenFunction(lang: 'ts' | 'py'): void {
  const { print, pick, addHelper } = writingIn(lang);
  const begun = begunBackoffIn(lang);

  test('a function that prints above the stub is one to finish, with a small input', async () => {
    const { verify } = await begun(print('failures'), 'STUB');
    const { screen } = await verify('--seed', '5');
    expect(screen).toMatch(
      /^ To finish .* Delete that line .* Call backoff\w+\(0, timing\) .* Printed mine 0$/,
    );
  });

  test('a function that crashes in a new file gets that line', async () => {
    const { file, verify } = await begun(print('failures'), 'return find(failures)');
    await addHelper(file, pick('./helpers.ts', 'messaging.helpers'));
    expect((await verify()).screen).toMatch(/Look at \S+helpers\.\w+:2 .*mine 0/);
  });

  test("a function that imports its own file as a package doesn't load", async () => {
    const { file, verify } = await begun('return find(failures)');
    await addHelper(file, 'helpers');
    expectLoadFailure(await verify());
  });
}
