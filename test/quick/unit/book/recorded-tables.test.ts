/** A table or a figure of logs stands in for the folded transcript below it, so a new recording has to agree with it. */
import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { readTranscripts } from '../../../../src/book/pages/sources.ts';
import { packagePath } from '../../../../src/machine/package-root.ts';
import { figureData } from '../../../../src/web/drawing/figure.ts';

const REPLICATION = 'data-store/06-replication.md';
const CONSISTENCY = 'data-store/07-consistency.md';
const RAFT = 'consensus/12-raft-algorithm.md';
const ELECTION = 'consensus/13-raft-leader-election.md';
const STORE = 'consensus/15-consensus-system.md';

const transcripts = await readTranscripts();

/** Each `dsc call` in a transcript, with its response. */
function callsIn(name: string) {
  return transcripts.get(name)!.commands.flatMap(({ command, output }) => {
    const [, node, method] = /^npx dsc call (\w+) (\w+)/.exec(command) ?? [];
    if (!node || command.includes('--repeat')) return [];
    const [, status, ms, body] = / -> (\d+) in (\d+) ms.*\n([\s\S]*)/.exec(output)!;
    return { command, node, method, status: status!, ms: Number(ms), body: JSON.parse(body!) };
  });
}

async function textAbove(name: string, page: string): Promise<string> {
  const text = await readFile(packagePath('book', 'src', page), 'utf8');
  const end = text.indexOf(`{{#transcript ${name} folded}}`);
  expect(end).toBeGreaterThan(0);
  return text.slice(0, end);
}

/** The cells of the last table above a transcript, without its header and without backticks. */
async function tableAbove(name: string, page: string): Promise<string[][]> {
  const tables = (await textAbove(name, page)).match(/(^\|.*\n)+/gm)!;
  const rows = tables.at(-1)!.replaceAll('`', '').trim().split('\n').slice(2);
  return rows.map((row) => row.split(/ *\| */).slice(1, -1));
}

const statusIn = (cell = '') => cell.slice(0, 3);

test.each([
  ['long-wrong-log', REPLICATION],
  ['hope', CONSISTENCY],
])('%s: the logs', async (name, page) => {
  const figure = (await textAbove(name, page)).split('{{#logs').at(-1)!.split('}}')[0]!;
  const drawn = figureData(figure).rows.map(([node = '', terms]) => [node.split(' ')[0], terms]);
  const logs = callsIn(name).filter(({ command }) => command.includes('/_log'));
  const termsOf = (log: { term: number }[]) => log.map(({ term }) => term).join(' ');
  expect(logs).toHaveLength(2);
  for (const { node, body } of logs) expect(drawn).toContainEqual([node, termsOf(body)]);
});

test('cut-leader: how the writes end', async () => {
  const rows = await tableAbove('cut-leader', REPLICATION);
  const [, ...writes] = callsIn('cut-leader');
  const lastLog = transcripts.get('cut-leader')!.commands.at(-1)!.output;
  const recorded = writes.map(({ command, node, status }) => {
    const value = command.split('value=')[1]!;
    return [value, node, status, lastLog.includes(value)];
  });
  expect(
    rows.map(([value, to = '', response, end]) => [
      value,
      to.split(',')[0],
      statusIn(response),
      end === 'in every log',
    ]),
  ).toEqual(recorded);
});

test('bill: which reads need a round trip', async () => {
  const rows = await tableAbove('bill', CONSISTENCY);
  const delayed = callsIn('bill').slice(-4);
  expect(rows.map(([level, , time]) => [level, time === 'at least 200 ms'])).toEqual(
    delayed.map(({ command, ms }) => [/consistency=(\w+)/.exec(command)![1], ms >= 200]),
  );
});

test('terms: the roles, terms, and votes', async () => {
  const rows = await tableAbove('terms', RAFT);
  expect(rows.map(([, ...cells]) => cells)).toEqual(
    callsIn('terms').map(({ node, body }) => [
      node,
      body.state,
      `${body.currentTerm}`,
      body.votedFor ?? 'nobody',
    ]),
  );
});

test('wiped-voter: who gets the vote', async () => {
  const rows = await tableAbove('wiped-voter', ELECTION);
  expect(rows.map(([who = '', response]) => [/\w+/.exec(who)![0], response === 'yes'])).toEqual(
    callsIn('wiped-voter').map(({ command, body }) => [
      /from=(\w+)/.exec(command)![1],
      body.data.voteGranted,
    ]),
  );
});

test('two-leaders: what each node says', async () => {
  const [cutOff, healed] = await tableAbove('two-leaders', ELECTION);
  expect([cutOff![1], cutOff![2], healed![1]]).toEqual(
    callsIn('two-leaders').map(({ body }) => `${body.role} in term ${body.term}`),
  );
});

test('asked-twice: the responses to numbered requests', async () => {
  const rows = await tableAbove('asked-twice', STORE);
  const numbered = callsIn('asked-twice').filter(({ command }) => command.includes('X-Request-Id'));
  expect(rows.map(([, to = '', response]) => [to.split(',')[0], response])).toEqual(
    numbered.map(({ node, status, body }) => [node, `${status}, ${body.error ?? body.value.trim()}`]),
  );
});

test('all-down: the responses', async () => {
  const rows = await tableAbove('all-down', STORE);
  const calls = callsIn('all-down');
  expect(rows.map(([, request, response]) => [request === 'read', statusIn(response)])).toEqual(
    calls.map(({ method, status }) => [method === 'GET', status]),
  );
  expect(rows.at(-1)!.at(-1)).toBe(`200, ${calls.at(-1)!.body.value}`);
});
