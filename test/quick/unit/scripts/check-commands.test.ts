import { expect, test } from 'vitest';
import { commandsOn, findInCode, problemOf } from '../../../../scripts/check-commands.ts';
import { refusalOf } from '../../../../scripts/course/commands.ts';
import { loadLesson } from '../../../../src/course/lessons/sessions.ts';

test.each([
  `npx dsc call node1 POST /send -d '{"to":"node2"}'`,
  'MODE=ap npx dsc start session-3',
  'curl http://localhost:8081/health',
  'npx dsc logs | grep task',
  'npx dsc chaos partition node1 node2,node3',
  'npx dsc chaos partition "node1|node2"',
  'npx dsc call node1 GET /log?from=1',
  'npx dsc call node1 GET "/log?from=1&limit=5"',
  'npx dsc call node1 PUT /a data[n]=1',
  'npx dsc call node1 PUT /a value={n}',
  'npx dsc call node1 PUT /a "value=$HOME"',
  'npx dsc call node1 PUT /a -d @a.json',
  'npx dsc call node1 PUT /a -d ""',
  'npm run accuracy -- mutants --write',
])('%s is allowed only with a note', (text) => {
  expect(problemOf({ text, hasNote: false })).toContain('Unix shell');
  expect(problemOf({ text, hasNote: true })).toBeUndefined();
});

test.each([
  ['npm ci && npm test', '&&'],
  ['npx dsc hint   # where to look', 'comment'],
  ['dsc verify', 'npx dsc'],
  ['dsc', 'npx dsc'],
])('%s is never allowed', (text, why) => {
  expect(problemOf({ text, hasNote: true })).toContain(why);
});

test('npx can run dsc from a tarball', () => {
  expect(problemOf({ text: 'npx --package ./dsc.tgz dsc doctor', hasNote: false })).toBeUndefined();
});

test('commands are found in sentences, blocks, and transcripts, and a note counts for its section', () => {
  const page = [
    '# `dsc verify` fails',
    'With `MODE=ap`, run `npx dsc',
    'status`.',
    '{{#transcript health}}',
    '## In a Unix shell',
    '```sh',
    '# not a heading',
    'ls',
    '```',
    '```text',
    'Fix: `dsc stop`',
    '```',
  ];
  expect(commandsOn(page.join('\n')).map(({ text, line, hasNote }) => [text, line, hasNote])).toEqual([
    ['npx dsc status', 2, false],
    ['npx dsc start session-1 --solution', 4, false],
    ['npx dsc call node1 GET /health', 4, false],
    ['# not a heading', 7, true],
    ['ls', 8, true],
  ]);
});

test.each([
  ['const enter = `cd $HERE && `;', 1],
  ["next: 'MODE=ap dsc start session-3',", 1],
  ['next: `dsc call node1 PUT /x -d \'{"value":1}\'`', 1],
  ['command: \'dsc chaos partition "chat1|chat2"\'', 1],
  ["fix: 'dsc stop # ends them'", 1],
  ["return a && b ? 'dsc chaos heal' : 'dsc start session-3 --set MODE=ap';", 0],
  ['say("Run dsc chaos heal, and see \'what\' happens.")', 0],
])('%s has %d commands that work only in some shells', (code, count) => {
  expect(findInCode(code)).toHaveLength(count);
});

test.each([
  ['chaos', 'accepted'],
  ['chaos restart', 'accepted'],
  ['chaos kill <node>', 'accepted'],
  ['chaos kill', 'more arguments'],
  ['chaos pause leader', 'no leader'],
  ['logs broker', 'no node called broker'],
  ['start session-1 --set MODE=ap', 'no setting called MODE'],
  ['status --all', 'unknown option'],
])('in a sentence about session 3, dsc %s: %s', async (words, expected) => {
  const refusal = await refusalOf({ text: `npx dsc ${words}`, isInline: true }, [await loadLesson(3)]);
  expect(refusal ?? 'accepted').toContain(expected);
});
