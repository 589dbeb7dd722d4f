import { mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { dsc } from '../../support/dsc.ts';
import { foreignProgram } from '../../support/foreign-program.ts';

/** A port that another program uses during the tests. */
const TAKEN = 32_417;

interface Mistake {
  /** Adds lines at the start or the end of a file. */
  first?: string;
  last?: string;
  message: string;
  underlined: string;
  fix?: string;
}

const MISTAKES: Record<'ts' | 'py', Record<string, Mistake>> = {
  ts: {
    syntax: { last: 'const x = ;', message: 'SyntaxError: Expression expected', underlined: ';' },
    import: {
      first: "import { x } from './retry';",
      message: "Error: Cannot find module './retry'",
      underlined: './retry',
    },
    'a package with only types': {
      first: "import { Agent } from 'undici-types';",
      message: "The package 'undici-types' has no code",
      underlined: 'undici-types',
      fix: 'Remove this import',
    },
    'type stripping': {
      last: 'enum Color { Red }',
      message: 'SyntaxError: TypeScript enum is not supported in strip-only mode',
      underlined: 'enum Color { Red }',
    },
    'a decorator': {
      last: 'class A { @logged run() {} }',
      message: 'SyntaxError',
      underlined: '@logged',
      fix: "can't run decorators",
    },
    'a name from a CommonJS package': {
      first: "import { shuffle } from '../old.cjs';",
      message: 'SyntaxError',
      underlined: 'shuffle',
      fix: 'CommonJS',
    },
    'name declared twice': {
      last: 'const twice = 1; let twice = 2;',
      message: "SyntaxError: Identifier 'twice' has already been declared",
      underlined: 'twice = 2',
    },
    'missing package': {
      first: "import _ from 'lodash';",
      message: "Error: Cannot find package 'lodash'",
      underlined: 'lodash',
    },
    'wrong environment': {
      last: "if (!process.env.MY_KEY) throw new Error('MY_KEY is missing');",
      message: 'Error: MY_KEY is missing',
      underlined: 'new',
      fix: 'Nodes get MY_KEY from their environment',
    },
    'exception at import': { last: "throw new Error('boom');", message: 'Error: boom', underlined: 'new' },
    'a missing brace': {
      last: 'if (true) {',
      message: "SyntaxError: Expected '}', got '<eof>'",
      underlined: 'if',
    },
    'unknown name': {
      last: 'console.log(backof);',
      message: 'ReferenceError: backof is not defined',
      underlined: 'backof',
    },
    'port in use': {
      first: `import { createServer } from 'node:http'; createServer().listen(${TAKEN}, '127.0.0.1');`,
      message: `Error: listen EADDRINUSE: address already in use 127.0.0.1:${TAKEN}`,
      underlined: String(TAKEN),
    },
    'immediate exit': { last: 'process.exit(3);', message: 'exit code 3', underlined: 'process.exit(3)' },
  },
  py: {
    syntax: { last: 'x = = 1', message: 'SyntaxError: invalid syntax', underlined: '= 1' },
    import: {
      first: 'from messaging.retri import x',
      message: "ModuleNotFoundError: No module named 'messaging.retri'",
      underlined: 'from',
    },
    'an import from the course folder': {
      first: 'from python.shared import trace',
      message: "No module named 'python'",
      underlined: 'from',
      fix: 'remove "python."',
    },
    'missing package': {
      first: 'import left_pad',
      message: "ModuleNotFoundError: No module named 'left_pad'",
      underlined: 'import',
    },
    'wrong environment': {
      last: "import os; os.environ['MY_KEY']",
      message: "KeyError: 'MY_KEY'",
      underlined: "['MY_KEY']",
      fix: 'Nodes get MY_KEY from their environment',
    },
    'exception at import': {
      last: "raise RuntimeError('boom')",
      message: 'RuntimeError: boom',
      underlined: 'raise',
    },
    'an f-string': {
      last: 'print(f"{vars()["a"]")',
      message: 'SyntaxError: f-string',
      underlined: '',
      fix: 'Close every brace',
    },
    indentation: { last: '  x = 1', message: 'IndentationError: unindent does not match', underlined: '' },
    'unknown name': {
      last: 'print(backof)',
      message: "NameError: name 'backof' is not defined",
      underlined: 'backof',
    },
    'port in use': {
      last: `import socket; socket.socket().bind(('127.0.0.1', ${TAKEN}))`,
      message: 'OSError: [Errno 98] Address already in use',
      underlined: 'socket.socket().bind',
    },
    'immediate exit': { last: 'import sys; sys.exit(3)', message: 'exit code 3', underlined: 'sys.exit(3)' },
  },
};

describe.each(['ts', 'py'] as const)('start and verify report a mistake in %s immediately', (lang) => {
  const name = lang === 'ts' ? 'typescript/messaging/inbox.ts' : 'python/messaging/inbox.py';
  const start = ['start', 'session-1', '--lang', lang, '--runtime', 'process', '--yes'];
  let workspace = '';
  let source = '';

  beforeAll(async () => {
    workspace = join(await realpath(await mkdtemp(join(tmpdir(), 'dsc-walkthrough-'))), 'course');
    expect((await dsc([...start, '--dir', workspace], '/tmp')).exitCode).toBe(0);
    source = await readFile(join(workspace, name), 'utf8');
    await writeFile(join(workspace, name, '../../old.cjs'), 'module.exports = () => {};');
  });
  afterEach(() => writeFile(join(workspace, name), source));
  afterAll(async () => {
    await dsc(['stop'], workspace);
    await rm(dirname(workspace), { recursive: true });
  });

  test.each(['empty', 'in UTF-16, without a byte order mark'])('a file that is %s', async (kind) => {
    await writeFile(join(workspace, name), kind === 'empty' ? '' : source, 'utf16le');
    expect((await dsc(start, workspace)).stderr).toContain(`${name}:1:`);
    expect((await dsc(['verify'], workspace)).stdout).toContain(`${name}:1:`);
  });

  test.each(Object.entries(MISTAKES[lang]))('%s', async (kind, mistake) => {
    const { first, last, message, underlined, fix = '' } = mistake;
    if (kind === 'port in use') await foreignProgram(TAKEN);
    const lines = [first ?? [], source.trimEnd().split('\n'), last ?? []].flat();
    await writeFile(join(workspace, name), `${lines.join('\n')}\n`);
    const expectToldIn = (output: string) => {
      expect(output).toContain(message);
      expect(output).toContain(`${name}:${first ? 1 : lines.length}:`);
      const [, code = '', carets = ''] = /│ (.*)\n.*│ ( *\^+)$/m.exec(output)!;
      expect(code.slice(carets.indexOf('^'))).toContain(underlined);
      expect(output).toContain(fix);
      expect(output).not.toMatch(/node:internal|<frozen|Timeline|Hint/);
      // It would say this if it had waited for the node's time limit.
      expect(output).not.toContain("isn't responding");
    };
    const started = await dsc(start, workspace);
    expect(started.exitCode).toBe(1);
    expectToldIn(started.stderr);
    const { exitCode, stdout } = await dsc(['verify'], workspace);
    expect(exitCode).toBe(1);
    expectToldIn(stdout);
  });
});
