/** What the contract says about the checks must be what really happens when they run on our solution. */
import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { withCode } from '../../../accuracy/solution.ts';
import { parseJson } from '../../../lessons/shared/parse-json.ts';
import { availableSessions, loadLesson, sessionFolder } from '../../../src/course/lessons/sessions.ts';
import type { UncheckedJson } from '../../../src/machine/json.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import type { ProxyMessage } from '../../../src/stack/proxy/protocol.ts';
import type { Check } from '../../../src/verify/check.ts';
import { loadStages } from '../../../src/verify/load-checks.ts';
import type { JobResult } from '../../../src/verify/pool/jobs.ts';
import { prepare } from '../../../src/verify/pool/prepare.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { outcomeWords } from '../../../src/verify/report/wording.ts';

const sessions = await availableSessions();
const runs = new Map<number, Promise<[Check, JobResult][]>>();

/** Runs each stage once, except for those that take many seeds. */
function runOf(session: number): Promise<[Check, JobResult][]> {
  const run = async () => {
    const workers = new Workers(1);
    const stages = (await loadStages(session)).filter(({ world }) => world !== 'rough');
    return withCode({ session, languages: ['typescript'] }, async (code) => {
      workers.setUp(await prepare(code));
      const judge = async (stage: Check): Promise<[Check, JobResult]> => [
        stage,
        await workers.judge({ id: stage.id, seed: 1, record: true }),
      ];
      return Promise.all(stages.map(judge));
    }).finally(() => workers.close());
  };
  if (!runs.has(session)) runs.set(session, run());
  return runs.get(session)!;
}

/** Whether real JSON has the example's fields, with the same types. The values of `type` and `error` count, too. */
function isLike(example: UncheckedJson, real: UncheckedJson, field = ''): boolean {
  if (['type', 'error'].includes(field)) return example === real;
  if (Array.isArray(example))
    return Array.isArray(real) && example.every((item) => real.some((other) => isLike(item, other)));
  if (example === null || real === null) return example === real;
  if (typeof example !== 'object' || typeof real !== 'object') return typeof example === typeof real;
  return Object.keys(example).every((name) => isLike(example[name], real[name], name));
}

/** Whether a line of an exchange, without its speaker, describes this request, its response, or this frame. */
function describes(
  line: string,
  { method, path, body, status, response }: ProxyMessage,
  isStore: boolean,
): boolean {
  // In the store, a path is a key, unless it begins with an underscore.
  const routeOf = (text: string) =>
    isStore && !/^\/(_|health)/.test(text) ? '/:key' : text.split(/(?!^)[/?]/)[0];
  const [, verb, where, code, json] = /^(?:([A-Z]+) (\/[^/? ]*)\S*|(\d{3}))?\s*(.*)$/.exec(line)!;
  const has = (text: string | null) => !json || isLike(JSON.parse(json), parseJson(text ?? undefined));
  if (code) return status === Number(code) && has(response);
  return (!verb || (verb === method && routeOf(path) === routeOf(where!))) && has(body);
}

/** Whether a check sent a request that only nodes send, or responded for a node that isn't running. */
function playsPeer({ services }: Check, { requests, recording }: JobResult): boolean {
  return (
    requests!.some(({ method, path }) => /^(POST \/(message|lease|raft|_))/.test(`${method} ${path}`)) ||
    recording!.messages.some(({ to, outcome }) => outcome === 'responded' && !services.includes(to))
  );
}

test.each(sessions)(
  'session %i: our solution passes every stage, as the examples show it',
  async (session) => {
    const [results, { system }] = [await runOf(session), await loadLesson(session)];
    const failed = results.filter(([, { outcome }]) => outcome.kind !== 'passed');
    expect(failed.map(([{ id }, { outcome }]) => [id, ...outcomeWords(outcome)])).toEqual([]);
    const messages = results.flatMap(([, { requests, recording }]) => [...requests!, ...recording!.messages]);
    const untrue = (await loadStages(session)).flatMap(({ chapter, stage }) => {
      const lines = stage!.example
        .join('\n')
        .replace(/\n +(?![ (])/g, ' ')
        .split('\n');
      const said = lines.map((line) => line.replace(/^\w*:? +/, '')).filter((line) => /^[^(]/.test(line));
      // The handshake of a WebSocket isn't recorded, and each session has its own path that leads nowhere.
      const recorded = said.filter((line) => !/^(101\b|GET \/ws\b|GET \/nothing)/.test(line));
      return recorded.flatMap((line) =>
        messages.some((it) => describes(line, it, system === 'store')) ? [] : `${chapter}: ${line}`,
      );
    });
    expect([...new Set(untrue)]).toEqual([]);
  },
);

test('the contract lists the checks that play a peer or edit files, and their settings', async () => {
  const rows = [
    '| session | checks that play a peer | checks that edit files | settings |',
    '| --- | --- | --- | --- |',
  ];
  const list = (names: string[]) => [...new Set(names)].map((name) => `\`${name}\``).join(', ') || 'none';
  for (const session of sessions) {
    const peers = (await runOf(session)).flatMap(([stage, run]) => (playsPeer(stage, run) ? stage.id : []));
    const editors: string[] = [];
    const stages = await loadStages(session);
    for (const { id } of stages) {
      const file = packagePath('lessons', sessionFolder(session), 'checks', `${id}.ts`);
      if (/\.(writeData|tear\w*)\(/.test(await readFile(file, 'utf8').catch(() => ''))) editors.push(id);
    }
    const settings = stages.flatMap((stage) => Object.keys(stage.settings ?? {})).sort();
    rows.push(`| ${session} | ${list(peers)} | ${list(editors)} | ${list(settings)} |`);
  }
  const page = packagePath('book', 'src', 'promises', 'every-node.md');
  const text = await readFile(page, 'utf8');
  const table = `$1\n\n${rows.join('\n')}\n\n$2`;
  await expect(text.replace(/(with -u\. -->).*(<!-- end of the table)/s, table)).toMatchFileSnapshot(page);
});
