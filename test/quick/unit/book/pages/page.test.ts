import { describe, expect, test } from 'vitest';
import {
  howToRepeat,
  mask,
  parseTranscript,
  shownText,
  writeTranscript,
} from '../../../../../src/book/directives/transcript.ts';
import { checkFence, checkFragments } from '../../../../../src/book/mdbook/finish-page.ts';
import { anchorsOf, checkLink, linksOf } from '../../../../../src/book/pages/links.ts';
import { piecesOf } from '../../../../../src/book/pages/page.ts';

describe('a page', () => {
  const page = [
    '# Title',
    '',
    '{{#code',
    'one First:',
    'two',
    '}}',
    'text',
    '```mermaid',
    'flowchart TB',
    '```',
    '````text',
    '```',
    '{{#code x}}',
    '````',
    'end',
  ].join('\n');

  test('is split into text, directives, and fences, with their lines', () => {
    const pieces = piecesOf(page);
    expect(pieces.map(({ kind, line }) => [kind, line])).toEqual([
      ['text', 1],
      ['directive', 3],
      ['text', 7],
      ['fence', 8],
      ['fence', 11],
      ['text', 15],
    ]);
    expect(pieces[1]).toMatchObject({ name: 'code', argument: 'one First:\ntwo' });
    expect(pieces[3]).toMatchObject({ info: 'mermaid', code: 'flowchart TB' });
    expect(pieces[4]).toMatchObject({ info: 'text', code: '```\n{{#code x}}' });
  });

  test('is the same when its pieces are joined', () => {
    expect(
      piecesOf(page)
        .map(({ text }) => text)
        .join('\n'),
    ).toBe(page);
  });

  test('an unclosed fence runs to the end', () => {
    expect(piecesOf('a\n```text\nb')).toMatchObject([{ kind: 'text' }, { kind: 'fence', code: 'b' }]);
  });
});

describe('links', () => {
  test('are found in text, but not in code', () => {
    const markdown = 'see [a](b.md#c) and\n`[no](x.md)`\n```text\n[no](y.md)\n```\n[d](e.md "t")';
    expect(linksOf(piecesOf(markdown))).toEqual([
      { target: 'b.md#c', line: 1 },
      { target: 'e.md', line: 6 },
    ]);
  });

  test('headings are named as mdBook names them', () => {
    const markdown = '# A *b* `c`!\n## A b c\n### Given { #own }\n#### Straße 1.2\n```text\n# no\n```';
    expect([...anchorsOf(markdown)]).toEqual(['a-b-c', 'a-b-c-1', 'own', 'straße-12']);
  });

  test('can point to a defined term', () => {
    const markdown =
      '# Glossary\n\nAppendEntries\n: A message.\n\nwrite-ahead log (WAL)\n: A log\n  on disk.\n';
    expect([...anchorsOf(markdown)]).toEqual(['glossary', 'appendentries', 'write-ahead-log-wal']);
  });

  test('must point to an existing page and heading, or use https', () => {
    const anchors = new Map([
      ['a/x.md', new Set(['here'])],
      ['y.md', new Set<string>()],
    ]);
    const check = (target: string) => checkLink({ target, line: 1 }, 'a/x.md', anchors);
    expect(check('#here')).toBeUndefined();
    expect(check('../y.md')).toBeUndefined();
    expect(check('https://example.org/#x')).toBeUndefined();
    expect(check('#gone')).toContain('no heading');
    expect(check('../y.md#here')).toContain('no heading');
    expect(check('z.md')).toContain('no page a/z.md');
    expect(check('http://example.org')).toContain('https');
  });
});

describe('a fence', () => {
  const complaints = (info: string, code: string) => {
    const found: [string, number][] = [];
    checkFence({ info, code }, (message, line) => found.push([message, line]));
    return found;
  };

  test('must have a known language', () => {
    expect(complaints('json', '{}')).toEqual([]);
    expect(complaints('', 'x')).toHaveLength(1);
    expect(complaints('rust', 'x')).toHaveLength(1);
  });

  test("in one of the course's languages must come from the solutions, unless it's a fragment", () => {
    expect(complaints('typescript', 'x')).toHaveLength(1);
    expect(complaints('python,fragment', 'x')).toEqual([]);
  });

  test('that are fragments must come in both languages', () => {
    const lonely = (...languages: string[]) => {
      const lines: number[] = [];
      const page = languages.map((language) => `~~~${language},fragment\nx\n~~~`).join('\n');
      checkFragments(piecesOf(page), (line) => lines.push(line));
      return lines;
    };
    expect(lonely('typescript', 'python')).toEqual([]);
    expect(lonely('typescript')).toEqual([1]);
    expect(lonely('typescript', 'python', 'python')).toEqual([7]);
  });

  test('can show commands, but output needs a transcript', () => {
    expect(complaints('console', '$ dsc list\n$ dsc stop')).toEqual([]);
    expect(complaints('console', '$ dsc list\n1 Nobody answers')).toEqual([
      [expect.stringContaining('transcript'), 2],
    ]);
  });
});

describe('a transcript', () => {
  const text = '+ npx dsc start session-1 --wipe\n% sleep 1\n$ dsc a\none\n\ntwo\n$ dsc b\n';

  test('can be read and written', () => {
    const transcript = parseTranscript('x', text);
    expect(transcript.session).toBe(1);
    expect(
      transcript.commands.map(({ command, shown, output, line }) => [command, shown, output, line]),
    ).toEqual([
      ['sleep 1', false, '', 2],
      ['dsc a', true, 'one\n\ntwo', 3],
      ['dsc b', true, '', 7],
    ]);
    expect(writeTranscript(transcript)).toBe(text);
    expect(shownText(transcript)).toBe('$ dsc a\none\n\ntwo\n$ dsc b');
  });

  test('can describe a command in words, and show only its output', () => {
    const told =
      "+ npx dsc start session-6 --solution\n$ dsc a\n(output)\n(Bob's terminal shows:)\n% cat bob.txt\nhello\n% sleep 1\n";
    const transcript = parseTranscript('x', told);
    expect(shownText(transcript)).toBe("$ dsc a\n(output)\n(Bob's terminal shows:)\nhello");
    expect(transcript.commands.map(({ output }) => output)).toEqual(['(output)', 'hello', '']);
    expect(writeTranscript(transcript)).toBe(told);
  });

  test('shows a wait between its commands, but not one that only prepares them', () => {
    const waits =
      '+ npx dsc start session-4 --solution\n# Wait for node1.\n% until a\n$ dsc a\n# Wait for node2.\n% until b\n$ dsc b\n';
    expect(shownText(parseTranscript('x', waits))).toBe('$ dsc a\n(Wait for node2.)\n$ dsc b');
  });

  test('is refused with file and line if it has no session, or output before the first command', () => {
    expect(() => parseTranscript('x', '$ a')).toThrow('book/transcripts/x.console:1: ');
    expect(() => parseTranscript('x', '+ npx dsc start session-1 --wipe\nout')).toThrow(
      'book/transcripts/x.console:2: ',
    );
  });

  test.for(['', ' --set MODE=ap'])(
    "is refused if its start keeps a reader's data (session-3%s)",
    (options) => {
      expect(() => parseTranscript('x', `+ npx dsc start session-3${options}\n$ dsc a`)).toThrow(
        'book/transcripts/x.console:1: add --solution or --wipe',
      );
    },
  );

  test.for([
    ['--wipe\n$ dsc a', false],
    ['--wipe --set MODE=ap\n$ dsc a', true],
    ['--wipe\n$ dsc chaos restart node1 --set MODE=ap', true],
  ] as const)(
    "on a reader's code, says what it deletes, and how to undo its settings (%j)",
    ([rest, hasSettings]) => {
      const paragraphs = howToRepeat(parseTranscript('x', `+ npx dsc start session-3 ${rest}`)).split('\n\n');
      expect(paragraphs[0]).toContain("deletes this session's data and settings");
      expect(paragraphs.at(-1)!.endsWith('`npx dsc start session-3 --wipe`.')).toBe(hasSettings);
    },
  );

  test('can differ between runs only in times, ids, and ports', () => {
    const first =
      'POST http://127.0.0.1:8081/x -> 504 in 805 ms {"id":"9a61597d-a8c7-4a16-8b41-5aaacd037e6a","at":1795433474418}';
    const second =
      'POST http://127.0.0.1:23456/x -> 504 in 1.2 s {"id":"00000000-0000-4000-8000-000000000000","at":1795433999999}';
    expect(mask(first)).toBe(mask(second));
    expect(mask(first)).not.toBe(mask(first.replace('504', '200')));
  });

  test('can differ in how many elections it took, but not in who won', () => {
    const won = '  0.6 s  node2 is the leader in term 2';
    expect(mask(`  0.5 s  node3 starts an election for term 2\n${won}`)).toBe(mask(won));
    expect(mask(won.replace('node2', 'node3'))).not.toBe(mask(won));
  });
});
