import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findCodeError } from '../../../../../src/stack/startup/code-error.ts';
import { codeFrame, frameLines } from '../../../../../src/stack/startup/code-frame.ts';
import { OwnCode } from '../../../../../src/stack/startup/own-code.ts';
import { foldFailures } from '../../../../../src/stack/startup/start-failure.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

/** A runtime's output for a mistake in messaging/inbox, recorded in a container with the code in /app. */
interface Recorded {
  runtime: string;
  name: string;
  source: string;
  output: string[];
}

const fixture = new URL('../../../../fixtures/startup/printed-errors.json', import.meta.url);
const recorded = JSON.parse(await readFile(fixture, 'utf8')) as Recorded[];

/** The expected line, its underlined part, the message, and part of the fix. */
type Expected = [line: number, underlined: string, message: string, fix?: string];

const IN_TYPESCRIPT: Record<string, Expected> = {
  'an error in syntax': [1, ';', 'SyntaxError: Expression expected'],
  'a brace that is never closed': [
    1,
    'export function f() {',
    "SyntaxError: Expected '}', got '<eof>'",
    'brace',
  ],
  'an enum': [
    2,
    'enum Color { Red }',
    'SyntaxError: TypeScript enum is not supported in strip-only mode',
    'Use an object instead',
  ],
  'an import without its ending': [1, './retry', "Error: Cannot find module './retry'", "'./retry.ts'"],
  'an import of a file that is not there': [
    1,
    './retri.ts',
    "Error: Cannot find module './retri.ts'",
    'messaging has inbox.ts, retry.ts',
  ],
  'an import of a package that is not there': [
    1,
    'lodash',
    "Error: Cannot find package 'lodash'",
    'npm install',
  ],
  'an import of a type': [
    1,
    'Timing',
    "SyntaxError: The requested module './retry.ts' does not provide an export named 'Timing'",
    'import { type Timing }',
  ],
  'a name that is declared twice': [2, 'x', "SyntaxError: Identifier 'x' has already been declared"],
  'an unknown name': [1, 'b', 'ReferenceError: backof is not defined'],
  'an error that nobody catches': [1, 't', 'Error: too late'],
  'a port in use': [
    2,
    '28123',
    'Error: listen EADDRINUSE: address already in use 127.0.0.1:28123',
    'environment variable PORT',
  ],
};

const IN_PYTHON: Record<string, Expected> = {
  'an error in syntax': [1, '=', 'SyntaxError: invalid syntax'],
  'wrong indentation': [3, '', 'IndentationError: unindent does not match any outer indentation level'],
  'an import of a file that is not there': [
    1,
    'from messaging.retri import x',
    "ModuleNotFoundError: No module named 'messaging.retri'",
    'messaging has inbox.py, retry.py',
  ],
  'an import of a package that is not there': [
    1,
    'import left_pad',
    "ModuleNotFoundError: No module named 'left_pad'",
    'requirements.txt, and dsc will install it',
  ],
  'a missing package whose name resembles another': [
    1,
    'import httpx',
    "ModuleNotFoundError: No module named 'httpx'",
    'requirements.txt, and dsc will install it',
  ],
  'an unknown name': [1, 'backof', "NameError: name 'backof' is not defined"],
  'a missing environment variable': [3, "['MY_KEY']", "KeyError: 'MY_KEY'", 'in the Compose file'],
  'an error that led to another': [4, "raise ValueError('no peers') from error", 'ValueError: no peers'],
  'an error in a task': [5, "raise ValueError('in a task')", 'ValueError: in a task'],
  'a port in use': [3, '28123', 'OSError: [Errno 98] Address already in use', 'PORT'],
};

test.each(recorded)('$runtime: $name', async ({ runtime, name, source, output }) => {
  const inNode = runtime.startsWith('Node.js');
  const [language, ending] = inNode ? ['typescript', 'ts'] : ['python', 'py'];
  const folder = await temporaryFolder();
  await writeTree(join(folder, language), {
    Dockerfile: 'FROM scratch\nWORKDIR /app\n',
    [`messaging/inbox.${ending}`]: source,
    [`messaging/retry.${ending}`]: inNode ? 'export interface Timing { ms: number }\n' : 'x = 1\n',
  });
  const code = await OwnCode.of({ context: join(folder, language), dockerfile: 'Dockerfile' });
  const { message, place, fix = '' } = (await findCodeError(output, code))!;
  const [line, underlined, text, advice = ''] = (inNode ? IN_TYPESCRIPT : IN_PYTHON)[name]!;
  // What Python suggests depends on its version.
  expect(message.split('. Did you mean')[0]).toBe(text);
  expect(place).toMatchObject({ name: `${language}/messaging/inbox.${ending}`, line });
  expect(place!.source.slice(place!.column - 1)).toContain(underlined);
  expect(fix).toContain(advice);
});

test("a long line is cut around the error, and tabs don't move the carets", () => {
  const source = `\t${'x'.repeat(200)} wrong ${'y'.repeat(200)}`;
  const place = {
    file: '/a.ts',
    name: 'a.ts',
    line: 7,
    column: source.indexOf('wrong') + 1,
    width: 5,
    source,
  };
  const { number, source: shown, indent, carets } = codeFrame(place, 60);
  expect(number.length + shown.length).toBe(60);
  expect(shown.slice(indent.length, indent.length + carets.length)).toBe('wrong');
  expect(frameLines({ ...place, source: '\twrong', column: 2 })).toEqual(['7 │  wrong', '  │  ^^^^^']);
});

test('nodes that fail in the same way are reported together', () => {
  const asked = (port: number) => ({ request: `GET http://127.0.0.1:${port}/health`, reason: '500 boom' });
  const failures = [
    { node: 'node1', what: 'runs', healthCheck: asked(1) },
    { node: 'node2', what: 'exited', printed: ['no'] },
    { node: 'node3', what: 'runs', healthCheck: asked(3) },
  ];
  expect(foldFailures(failures)).toEqual([
    { failure: failures[0], others: ['node3'] },
    { failure: failures[1], others: [] },
  ]);
});

test("without the node's files, an error is found all the same, but has no place", async () => {
  const output = ['Error: too late', '    at file:///app/main.ts:1:7', '', 'Node.js v24.18.1'];
  expect(await findCodeError(output, undefined)).toEqual({ message: 'Error: too late' });
});
