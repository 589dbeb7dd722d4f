import { expect, test } from 'vitest';
import type { ClusterRun } from '../../../src/observe/playback/cluster-run.ts';
import type { ChatView } from '../../../src/systems/chat/rooms.ts';
import { readSetup, runTo } from '../../support/page-cluster.ts';

/** Each figure of the chat shows what its question, its caption, and the text around it say. */

const viewOf = ({ model }: ClusterRun) => model.view as ChatView;

/** `alice: 1 hello, 2 hi`: what each person sees. */
const screens = (run: ClusterRun) =>
  viewOf(run).details!.people.map(
    ({ name, messages }) =>
      `${name}: ${messages.map(({ sequenceNumber, content }) => `${sequenceNumber} ${content}`).join(', ')}`,
  );

/** The others that each person's program lists as online. */
const present = (run: ClusterRun) =>
  Object.fromEntries(viewOf(run).details!.people.map((person) => [person.name, person.present]));

/** What was said on the way from one to another, in order. */
const said = ({ model }: ClusterRun, from: string, to: string) =>
  model.messages
    .filter((message) => message.from === from && message.to === to)
    .flatMap(({ summary, outcome }) => {
      const words = [summary!.request, summary!.response].filter(Boolean).join(': ');
      return words ? `${words}${outcome.endsWith('lost') ? ' (lost)' : ''}` : [];
    });

test('silent-client: nobody gets an error, and both sides find out by themselves', async () => {
  const setup = await readSetup('silent-client');
  const run = await runTo(setup, 2_300);
  // Her cable has been cut for 800 ms.
  expect(present(run)).toEqual({ alice: ['bob'], bob: ['alice'] });
  expect(said(run, 'chat1', 'alice').at(-1)).toBe('2 still there? (lost)');
  await run.goTo(2_600);
  expect(present(run).bob).toEqual([]);
  expect(said(run, 'chat1', 'alice').at(-1)).toBe('close 4001 (lost)');
  expect(viewOf(run).details!.people[0]!.state).not.toBe('joined');
  await run.goTo(5_000);
  expect(present(run)).toEqual({ alice: ['bob'], bob: ['alice'] });
  expect(screens(run)).toEqual(['alice: 1 hello', 'bob: 1 hello, 2 still there?']);
});

test('two-megaphones: everyone gets a message, wherever they are, unless the wire is cut', async () => {
  const setup = await readSetup('two-megaphones');
  const run = await runTo(setup, 1_100);
  expect(viewOf(run).rooms[0]!.sequencer).toBe('chat2');
  expect(screens(run)).toEqual(['alice: 1 hello', 'bob: 1 hello', 'cem: 1 hello']);
  await run.goTo(2_100);
  expect(screens(run)).toEqual(['alice: 1 hello', 'bob: 1 hello, 2 hi', 'cem: 1 hello, 2 hi']);
  await run.goTo(3_000);
  expect(screens(run)[0]).toBe('alice: 1 hello, 2 hi');
});

test('gap: a server holds number 3, and asks for number 2', async () => {
  const setup = await readSetup('gap');
  const run = await runTo(setup, 1_550);
  expect(said(run, 'chat1', 'chat2').at(-1)).toBe('after 1?: 2 two (lost)');
  await run.goTo(setup.picture);
  const copy = viewOf(run).details!.copies.find(({ server }) => server === 'chat1');
  expect(copy).toEqual({ server: 'chat1', last: 1, early: [3] });
  expect(said(run, 'chat1', 'chat2').at(-1)).toBe('after 1?');
  expect(screens(run)).toEqual(['alice: 1 one', 'bob: 1 one, 2 two, 3 three']);
  await run.goTo(1_800);
  expect(said(run, 'chat1', 'chat2').at(-1)).toBe('after 1?: 2-3');
  expect(screens(run)[0]).toBe('alice: 1 one, 2 two, 3 three');
});
