/** SECURITY.md, "What dsc protects": a node's output can't control your terminal. */
import { glob, readFile } from 'node:fs/promises';
import { Chalk } from 'chalk';
import { describe, expect, test, vi } from 'vitest';
import { ProgressLine } from '../../../src/cli/output/progress.ts';
import { Screen } from '../../../src/cli/top/screen.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { printable } from '../../../src/machine/printable.ts';
import { withSlashes } from '../../../src/machine/system.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc } from '../../support/dsc.ts';
import { madeUpTerminal } from '../../support/made-up-terminal.ts';
import { programWith } from '../../support/programs.ts';

const spinner = vi.hoisted(() => ({ start: vi.fn(), stop() {} }));
vi.mock('ora', () => ({ default: () => spinner }));

/** Writes to the clipboard, clears the screen in both spellings, and hides text. */
const HOSTILE = 'a\x1b]52;c;eA==\x07b\x1b[2Jc\x9b2Jd\x1b[8me';
const AS_TEXT = String.raw`a\u001b]52;c;eA==\u0007b\u001b[2Jc\u009b2Jde`;

describe('what gets through', () => {
  const paint = new Chalk({ level: 1 });

  test('text, tabs, and both kinds of line breaks stay as they are', () => {
    const text = 'café ✔ 你好\tone\ntwo\r\nthree\r';
    expect(printable(text, false)).toBe(text);
  });

  test.for([true, false])('every other control character becomes text, with color %s', (color) => {
    const codes = [...Array(0xa0).keys()].filter((code) => code < 0x20 || code >= 0x7f);
    for (const code of codes.filter((each) => each !== 0x09 && each !== 0x0a)) {
      const asText = `\\u${code.toString(16).padStart(4, '0')}`;
      expect(printable(`a${String.fromCharCode(code)}b\n`.repeat(2), color)).toBe(`a${asText}b\n`.repeat(2));
    }
  });

  test("a style doesn't let a carriage return overwrite its line", () => {
    expect(printable('a\r\x1b[0mb', false)).toBe(String.raw`a\u000db`);
  });

  test('colors stay only if color is wanted', () => {
    const text = `${paint.bold.red('no')} ${paint.dim('line\r')}`;
    expect(printable(text, true)).toBe(text);
    expect(printable(text, false)).toBe('no line\r');
  });

  test('of all styles, only the ordinary ones stay', () => {
    const kept = (before: string) =>
      [...Array(110).keys()].filter((code) => printable(`\x1b[${before}${code}m`, true) !== '');
    const [emphasis, colors] = [
      [0, 1, 2, 3, 4],
      [31, 32, 33, 34, 35, 36],
    ];
    expect(kept('')).toEqual([...emphasis, 22, 23, 24, ...colors, 39, 90, 91, 92, 93, 94, 95, 96]);
    expect(kept('1;')).toEqual([...emphasis, ...colors]);
    expect(printable('\x1b[8;1ma\x1b[30;40mb\x1b[38;5;0mc\x1b[38:5:0md', true)).toBe('abcd');
  });

  test("a sequence that only ends like a style isn't one", () => {
    expect(printable('\x1b[>4;2m\x1b[?4m', true)).toBe(String.raw`\u001b[>4;2m\u001b[?4m`);
  });

  test("leaving out a style can't put another sequence together", () => {
    expect(printable('\x1b\x1b[8m]52;c;x\x07 \x1b[\x1b[8m2J', true)).toBe(
      String.raw`\u001b]52;c;x\u0007 \u001b[2J`,
    );
  });
});

describe('each way to the terminal', () => {
  test('lines, sentences, and errors', () => {
    const { context, written } = madeUpTerminal('');
    context.print(HOSTILE, HOSTILE);
    context.say(HOSTILE);
    context.stderr.write(`${HOSTILE}\n`);
    return expect.poll(written).toBe(`${AS_TEXT}\n`.repeat(4));
  });

  test('the whole screen, as in dsc top and the loop', async () => {
    const { context, written, interrupt } = madeUpTerminal('');
    const running = new Screen(context, () => [HOSTILE, HOSTILE]).run(() => false);
    await expect.poll(written).toContain('eA==');
    interrupt();
    await running;
    expect(written().split(AS_TEXT)).toHaveLength(3);
  });

  test('the spinner, and warnings', async () => {
    const { context, written } = madeUpTerminal('');
    const line = await ProgressLine.create(context);
    line.step(HOSTILE);
    expect(spinner.start).toHaveBeenCalledExactlyOnceWith(AS_TEXT);
    line.warn(HOSTILE);
    await expect.poll(written).toContain(AS_TEXT);
  });

  test("there's no other, except for text that is dsc's own", async () => {
    const direct =
      /\bstdout\.write\(|\bprocess\.stderr\.write\(|\bconsole\.\w+\(|'inherit'|\.pipe\(\w+\.std(out|err)\b/g;
    const found: Record<string, number> = {};
    for await (const file of glob('src/**/*.ts', {
      cwd: packagePath(),
      exclude: ['src/{simulator,web}/**'],
    })) {
      const uses = (await readFile(packagePath(file), 'utf8')).match(direct);
      if (uses) found[withSlashes(file)] = uses.length;
    }
    // Before you add to this list, make sure that no text from a node can get there, or pass it through `printable`.
    expect(found).toEqual({
      'src/cli/context.ts': 1,
      'src/cli/grade/sandbox.ts': 2,
      'src/cli/loop/foreground.ts': 1,
      'src/cli/output/choose.ts': 2,
      'src/cli/output/pager.ts': 2,
      'src/cli/program/interruption.ts': 2,
      'src/cli/program/program.ts': 1,
      'src/cli/top/keys.ts': 2,
      'src/cli/verify/checklist.ts': 1,
      'src/cli/verify/debug.ts': 1,
      'src/grade/sandboxes/packages.ts': 2,
      'src/machine/self-test.ts': 1,
      'src/stack/proxy/main.ts': 1,
    });
  });
});

test("a hostile node's log, responses, and last words are printed as text", async () => {
  const server = `
    const { NODE_ID: id, CLUSTER_ID: cluster, HOST, PORT } = process.env;
    const hostile = ${JSON.stringify(HOSTILE)};
    console.log(hostile);
    require('node:http').createServer(({ url }, response) => {
      const body = url === '/health' ? { id, cluster, status: hostile } : { [hostile]: hostile };
      response.end(url === '/text' ? hostile : JSON.stringify(body));
    }).listen(PORT, HOST);`;
  const files = { 'server.cjs': server, 'program.json': '{ "start": ["node", "server.cjs"] }' };
  const { course, code, run } = await programWith(files, 'process');
  await run('start', '1', '--from-scratch', '--yes', '--runtime', 'process');
  const expectAsText = async (command: string) => {
    const { stdout, stderr } = await dsc(command.split(' '), course, {
      NO_COLOR: undefined,
      FORCE_COLOR: '1',
    });
    expect(stdout + stderr, command).toContain(String.raw`\u009b2J`);
    // biome-ignore lint/suspicious/noControlCharactersInRegex: these are dsc's own colors
    const withoutColors = (stdout + stderr).replace(/\x1b\[(\d\d|[0-4])m/g, '');
    expect(withoutColors, command).not.toMatch(/(?!\n)\p{Cc}/u);
  };
  for (const command of [
    'logs',
    'call node1 GET /text',
    'call node1 GET /json',
    'call node1 GET /json --json',
    'status --json',
  ])
    await expectAsText(command);
  await writeTree(code, { 'server.cjs': `console.error(${JSON.stringify(HOSTILE)}); process.exit(1);` });
  await expectAsText('chaos restart node1');
});
