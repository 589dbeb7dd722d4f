/** The four rules for code that's half written (docs/ARCHITECTURE.md), on each track, in a terminal of 80x24. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { halfWrittenOnOtherTracks } from '../../suites/half-written-tracks.ts';
import { replaceIn } from '../../support/checkout.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { courseIn, courseOnCallIn } from '../../support/course-folder.ts';
import {
  expectLoadFailure,
  judge,
  placeOf,
  shownIn,
  verifyIn,
  write,
  writingIn,
} from '../../support/half-written.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe.for(repeats(['ts', 'py'] as const))('in %s', (lang) => {
  const { language, print, pick, addHelper } = writingIn(lang);

  describe('a function', () => {
    const name = pick('backoffMs', 'backoff_ms');
    async function begun(...lines: string[]) {
      const folder = await courseIn(await temporaryFolder(), '1', '--lang', lang);
      const file = join(folder, language, `messaging/retry.${lang}`);
      await write(file, 'backoff', ...lines);
      return { file, verify: (...more: string[]) => judge(folder, name, ...more) };
    }

    test('that prints above the stub is one to finish, with the same small input for any seed', async () => {
      const { verify } = await begun(print('failures'), 'STUB');
      const { screen } = await verify('--seed', '5');
      expect(screen).toMatch(
        /^ To finish .* Delete that line .* Call backoff\w+\(0, timing\) .* Printed mine 0$/,
      );
      expect((await verify('--seed', '77')).screen).toBe(screen);
    });

    test('that has a wrong branch fails, although the other one still has the stub', async () => {
      const { verify } = await begun(
        pick('if (failures === 3) return -1;', 'if failures == 3: return -1'),
        'STUB',
      );
      expect((await verify()).screen).toMatch(/doesn't work yet Expected backoff\w+\(3, /);
    });

    test.for(
      pick(["throw new Error('TODO');"], ['raise NotImplementedError', 'raise Exception("todo: cap it")']),
    )('that has its own stub is one to finish, also for its caller: %s', async (stub) => {
      const { file, verify } = await begun(print('failures'), stub);
      const place = await placeOf(file, stub);
      expect((await verify()).screen).toMatch(
        new RegExp(`^ To finish \`${name}.*${place} .* Delete that line`),
      );
      await write(file, 'send', pick('return backoffMs(0, timing);', 'return backoff_ms(0, timing)'));
      const { first } = await judge(join(file, '../../..'), 'sendWithRetry');
      expect(first?.outcome).toMatchObject({ kind: 'to-write', name, place: expect.stringContaining(place) });
    });

    test("isn't told to delete the only line of a branch", async () => {
      const { verify } = await begun(pick('if (failures >= 0)', 'if failures >= 0:'), '    STUB', 'return 1');
      const { screen } = await verify();
      expect(screen).toContain('Replace it with your code');
      expect(screen).not.toContain('Delete that line');
    });

    test.for(repeats(['failures, timing, random', 'failures', 'timing, failures', 'attempts, timing']))(
      "that fails with the parameters %s isn't judged",
      async (parameters) => {
        const { file, verify } = await begun('return -1');
        await replaceIn(file, /\(failures: \w+, timing: Timing\)/, `(${parameters})`);
        expect((await verify()).result.results[0]!.outcome).toMatchObject({
          reason: 'not-callable',
          next: expect.stringContaining('signatures'),
        });
      },
    );

    test('that has another parameter with a default value is judged', async () => {
      const { file, verify } = await begun('return -1');
      await replaceIn(file, /\(failures: \w+, timing: Timing\)/, '(failures, _timing, least = 0)');
      expect((await verify()).first?.outcome.kind).toBe('wrong-function');
    });

    test.for([`${print('1')}\nSTUB`, pick('return undefined;', 'return None')])(
      'that is defined twice is said to be: %s',
      async (body) => {
        const folder = await courseIn(await temporaryFolder(), '1', '--lang', lang);
        const file = join(folder, language, `messaging/inbox.${lang}`);
        await write(file, 'receive', ...body.split('\n'));
        const copy = pick('  receive(message) {}\n', '    def receive(self, message): pass\n');
        await replaceIn(file, /^ +(async )?(def )?receive\(/m, `${copy}$&`);
        const line = Number((await placeOf(file, copy.trim())).split(':')[1]);
        expect((await judge(folder, 'receive')).screen).toContain(
          `receive is defined twice, on lines ${line} and ${line + 1}`,
        );
      },
    );

    test('that throws a long message still fits the screen', async () => {
      const { verify } = await begun(
        pick("throw new Error('word '.repeat(9999));", 'raise ValueError("word " * 9999)'),
      );
      const { first } = await verify();
      expect(JSON.stringify(first)).toContain('more characters');
      expect(JSON.stringify(first).length).toBeLessThan(4_000);
    });

    test('that works still shows its prints', async () => {
      const folder = await courseIn(await temporaryFolder(), '1', '--lang', lang);
      await writeSolution(folder, 1);
      const file = join(folder, language, `messaging/retry.${lang}`);
      await replaceIn(file, /^( +)((const )?ceiling\b)/m, `$1${print('failures')}\n$1$2`);
      const { result, screen } = await judge(folder, name);
      expect([result.verdict, screen]).toEqual(['pass', expect.stringMatching(/Printed mine \d/)]);
    });

    test('that crashes in a new file gets that line', async () => {
      const { file, verify } = await begun(print('failures'), 'return find(failures)');
      await addHelper(file, pick('./helpers.ts', 'messaging.helpers'));
      expect((await verify()).screen).toMatch(/Look at \S+helpers\.\w+:2 .*mine 0/);
    });

    test("that imports its own file as a package doesn't load", async () => {
      const { file, verify } = await begun('return find(failures)');
      await addHelper(file, 'helpers');
      expectLoadFailure(await verify());
    });
  });

  describe('a crash that only a timer sees', () => {
    async function verifyWith(...lines: string[]) {
      const folder = await courseIn(await temporaryFolder(), '2', '--lang', lang);
      await writeSolution(folder, 2);
      const last = pick(
        /(else makePending\(entry, now\);\n.*\n {4}}\n)/,
        /( {16}make_pending\(entry, now\)\n.*\n)/,
      );
      const added = lines.map((line) => `        ${line}\n`).join('');
      await replaceIn(join(folder, language, `workqueue/broker.${lang}`), last, `$1${added}`);
      return judge(folder, 'expireLeases');
    }

    test("fails, even if it's the stub", async () => {
      const stub = pick(
        "throw new Error('not implemented: expire-leases');",
        'raise Exception("not implemented: expire-leases")',
      );
      expect((await verifyWith(stub)).screen).toMatch(/^ To finish `expire/);
      expect((await verifyWith('now.no.such;')).first?.outcome.kind).toBe('wrong-function');
    });

    test("isn't the same as an error that the function catches and prints", async () => {
      const lines = pick(
        ['try { now.no.such; } catch (error) { console.error(error); }'],
        ['import traceback', 'try: now.no.such', 'except AttributeError: traceback.print_exc()'],
      );
      expect((await verifyWith(...lines)).result.verdict).toBe('pass');
    });
  });
});

// In this order, each commit has both languages.
describe.for(repeats(['py', 'ts'] as const))('in %s', (lang) => halfWrittenOnOtherTracks(lang));

test("a project doesn't pass while a method that's begun still reaches its stub", async () => {
  const course = await courseIn(await temporaryFolder(), '6', '--from-scratch');
  await write(join(course, 'chat/chat/chat.ts'), 'onPing', `socket.send('{"type":"pong"}');`, 'STUB');
  const { first } = await judge(course, 'accepts-a-websocket', 'line-opens', '--simulated');
  expect(first?.outcome).toMatchObject({ error: { message: 'Error: not implemented: onPing' } });
});

test('a stage reports what went wrong, even if its run has also reached a stub', async () => {
  const course = await courseIn(await temporaryFolder(), '6', '--from-scratch');
  await write(
    join(course, 'chat/chat/chat.ts'),
    'onPing',
    `socket.send('{"type":"error","code":"mine","message":"No."}');`,
    'STUB',
  );
  expect((await judge(course, 'line-opens', '--simulated')).screen).toMatch(/Seen .*mine.* Finish onPing/);
});

test("the compiler's advice about brackets on a Map is shown", async () => {
  const folder = await courseIn(await temporaryFolder(), '6');
  await write(
    join(folder, 'typescript/chat/rooms.ts'),
    'join-leave',
    'return this.#members[roomId].size > 0;',
  );
  const { result } = await judge(folder, 'join');
  expect(result.typeErrors?.first[0]?.message).toContain('Did you mean to call');
});

test.for(['to=nod2 type=add data.n:=30', '{"to": "node2"'])(
  "a request with %s isn't blamed on the lose-reply before it",
  async (body) => {
    const course = await courseOnCallIn(await temporaryFolder(), '1');
    const folder = join(course, 'on-call', 'session-1');
    await writeTree(folder, { 'scenario.txt': `lose-reply node2 node1\ncall node1 POST /send ${body}` });
    expect((await shownIn(course, await verifyIn(folder))).screen).toMatch(
      /Line 2 got a 40[04], so check its request/,
    );
  },
);
