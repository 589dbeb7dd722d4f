import { afterAll, expect, test } from 'vitest';
import { incident as directive, incidentScripts } from '../../../src/book/clusters/incident.ts';
import { evaluate, simulatorForPages } from '../../../src/book/clusters/page-scripts.ts';
import type { Use } from '../../../src/book/directives/directive.ts';
import { incidentIds, loadIncident } from '../../../src/course/incidents/incidents.ts';
import type { ClusterRun } from '../../../src/observe/playback/cluster-run.ts';
import { planFor } from '../../../src/on-call/incident-checks.ts';
import { describeReproduction, reproducerOf } from '../../../src/on-call/verify-incident.ts';
import { parseDuration } from '../../../src/stack/faults/duration.ts';
import { seededRandom } from '../../../src/stack/proxy/random.ts';
import { Engine } from '../../../src/verify/engine.ts';
import type { PlayedStep } from '../../../src/verify/scenario/scenario-plan.ts';
import type { FigureSetup } from '../../../src/web/player/figure-setup.ts';
import type { PageIncident } from '../../../src/web/player/page-incident.ts';
import { scenarioOf } from '../../../src/web/player/reader-scenario.ts';
import type { WithSimulator } from '../../support/page-cluster.ts';
import { repeats } from '../../support/repeats.ts';

const SEEDS = repeats([0, 2, 4, 6, 8, 10]).flatMap((seed) => [seed, seed + 1]);

const { signal } = new AbortController();
const engine = new Engine();
afterAll(() => engine.close());

const simulator = evaluate<WithSimulator['simulator']>(await simulatorForPages());

type Program = WithSimulator['program'] & {
  incident: PageIncident;
};

const pages = new Map<string, ReturnType<typeof buildPage>>();

/** What the On Call page has for an incident. */
const pageOf = (id: string) => pages.getOrInsertComputed(id, buildPage);

async function buildPage(id: string) {
  const html = await directive.html({ argument: id } as Use);
  const setup: FigureSetup = JSON.parse(/<script.*?>(.*)<\/script>/.exec(html)![1]!);
  const [[, script] = ['', '']] = await incidentScripts([id]);
  const program = evaluate<Program>(`${script}; dscPrograms['${id}']`);
  const incident = await loadIncident(id);
  return {
    setup,
    incident,
    page: program.incident,
    async begin() {
      const run = new simulator.ClusterRun(program, setup.plan, setup.actions);
      await run.goTo(setup.begin);
      return run;
    },
    /** Expects the same verdict and the same run in the terminal. */
    async judge(scenario: string) {
      const plan = await planFor(incident, scenario);
      const [page, terminal] = await Promise.all([
        program.incident.judge(scenario, signal),
        reproducerOf(engine).reproduce(plan, incident, 'typescript', signal),
      ]);
      const words = describeReproduction(terminal, incident);
      expect(page, `${scenario}\n${words}`).toMatchObject({
        kind: terminal.kind,
        played: terminal.run.played,
      });
      return { kind: page.kind, words };
    },
  };
}

function press(run: ClusterRun, step: string) {
  const [verb = '', ...args] = step.split(' ');
  return run.act({ do: verb, args });
}

/** The steps of a figure's buttons. */
function buttonsOf({ plan, people, requests }: FigureSetup): string[] {
  const nodes = plan.about.services;
  const each = (names: string[], verbs: string[]) =>
    names.flatMap((name) => verbs.map((it) => `${it} ${name}`));
  return [
    ...each(nodes, ['kill', 'restart', 'pause', 'resume', ...(nodes.length > 1 ? ['isolate'] : [])]),
    ...each(Object.keys(people), ['pause', 'resume', 'isolate']),
    ...Object.keys(people).map((name) => `say ${name} hello`),
    ...nodes.flatMap((node) => Object.values(requests).map((words) => `call ${node} ${words.join(' ')}`)),
    ...['heal', 'heal', 'loss 30%', 'delay 500ms'],
  ];
}

test.for(repeats(await incidentIds(), 4))('whatever a reader does in %s, the terminal agrees', async (id) => {
  const { setup, incident, begin, judge } = await pageOf(id);
  expect((await judge(incident.scenario.join('\n'))).kind).toBe('reproduced');
  for (const seed of SEEDS) {
    const random = seededRandom(seed, id);
    const pick = <T>(some: readonly T[]) => some[Math.floor(random() * some.length)]!;
    const run = await begin();
    const pass = (ms: number) => run.goTo(run.now + ms);
    // Every other reader is on the right track, so that some verdicts are close.
    const isAimed = seed % 2 === 0;
    const steps = isAimed ? incident.scenario : Array.from({ length: 8 }, () => pick(buttonsOf(setup)));
    for (const step of steps) {
      if (random() < 0.15) await press(run, pick(buttonsOf(setup)));
      if (step === 'wait for leader') await pass(2_000);
      else if (step.startsWith('wait')) await pass(parseDuration(step.split(' ')[1]!));
      else await press(run, step.replace(' &', '').replace('leader', 'node2'));
      await pass(random() * pick(isAimed ? [30, 300, 1_000] : [0, 5, 50, 500, 3_000]));
      if (!isAimed && random() < 0.15) await run.goTo(random() * run.now);
      if (random() < 0.03) await pass(50_000);
    }
    await judge(scenarioOf(setup, run));
  }
});

/** The status of each response that the picture's client got, and the messages on each person's screen. */
function seenInPicture({ model: { messages, view } }: ClusterRun) {
  const calls = messages.filter(({ from }) => from === 'client');
  const people = (view?.kind === 'chat' && view.details?.people) || [];
  return {
    calls: calls.map(({ outcome, status }) => (outcome === 'responded' ? String(status) : 'no')),
    screens: people.map(({ messages }) => messages.map(({ content }) => `"${content}"`)),
  };
}

function seenByJudge(played: PlayedStep[]) {
  const calls = played.filter(({ text }) => text.startsWith('call'));
  const screens = Object.values(played.at(-1)!.screens);
  return {
    calls: calls.map(({ result }) => result!.split(' ')[0]),
    screens: screens.map((screen) => screen.match(/".*?"/g) ?? []),
  };
}

test.for(repeats(await incidentIds(), 4))(
  "in %s, each client sees the same in the picture as in the verdict's run",
  async (id) => {
    const { setup, incident, page, begin } = await pageOf(id);
    const [node] = setup.plan.about.services;
    const requests = Object.values(setup.requests).slice(0, 1);
    const lostCall = requests.flatMap((words) => [
      `lose-reply ${node} client`,
      `call ${node} ${words.join(' ')}`,
    ]);
    const run = await begin();
    // Left to themselves, the two runs can elect different nodes.
    await page.take(incident.scenario.join('\n').replace('wait for leader', 'timeout node2\n$&'), run);
    for (let waits = 0; waits < 20 && !run.impact; waits++) await page.take('wait 250ms', run);
    const inPicture = run.impact;
    await page.take([...lostCall, 'wait 4s'].join('\n'), run);
    const { kind, impact, played } = await page.judge(scenarioOf(setup, run), signal);
    expect({ kind, impact }).toEqual({ kind: 'reproduced', impact: inPicture });
    expect(seenInPicture(run)).toEqual(seenByJudge(played));
  },
);

test.for([
  [
    'session-4',
    ['0 call node1 PUT /order value=paid', '17 isolate node1', '1185 heal', '2827 call node3 GET /order'],
  ],
  ['session-7', ['0 say alice hello', '48 isolate chat2', '491 kill chat2', '491 restart chat2', '491 heal']],
] as const)("in %s, a race that needs slow messages doesn't count", async ([id, lines]) => {
  const { judge } = await pageOf(id);
  expect((await judge(lines.join('\n'))).kind).toBe('harmless');
});

test.for([
  'pause chat1; wait 12s; heal',
  'pause alice; wait 5s; heal',
  'pause chat1; say bob hi; restart chat1',
  'restart alice',
])("a chat's connections take as long as in the terminal: %s", async (steps) => {
  const { judge } = await pageOf('session-6');
  // After one more random latency, some of the later steps would begin in another ms.
  await judge([...steps.split('; '), 'wait 2s', ...Array(25).fill('heal')].join('\n'));
});

test("a reader can't go back before the first leader, and their last call counts as a look", async () => {
  const { setup, begin, judge } = await pageOf('session-4');
  const run = await begin();
  await run.goTo(0);
  await press(run, 'kill node3');
  await run.goTo(run.now + 300);
  await press(run, 'call node1 GET /order');
  await run.goTo(run.now + 2_000);
  expect(run.model.nodes[0]).toMatchObject({ role: 'leader', term: 1 });
  expect(scenarioOf(setup, run)).toBe('0 kill node3\n300 call node1 GET /order');
  expect((await judge(scenarioOf(setup, run))).words).not.toContain('No client has looked');
});

test.for(['restart all', 'power-cut'])(
  'the step after "%s" finds the nodes running, as in the terminal',
  async (step) => {
    const { setup, page, begin } = await pageOf('session-3');
    const run = await begin();
    await page.take(`${step}\ncall node1 GET /ann`, run);
    const { played } = await page.judge(scenarioOf(setup, run), signal);
    expect([seenInPicture(run).calls, seenByJudge(played).calls]).toEqual([['404'], ['404']]);
  },
);

test('an impact that has passed still counts, even if the reader jumps over it', async () => {
  const { incident, page, begin } = await pageOf('session-6');
  const run = await begin();
  await page.take([...incident.scenario.slice(0, -1), 'wait 20s'].join('\n'), run);
  expect(run.impact).toContain('alice has been gone for over 5 s');
  await run.goTo(run.earliest + 4_000);
  expect(run.impact).toBeUndefined();
});

test('minutes of thinking between the steps still make a scenario that reproduces', async () => {
  const { setup, judge } = await pageOf('session-6');
  const steps = ['say bob a', 'say bob b', 'heal', 'heal', 'heal', 'heal'];
  const thinking = steps.map((step, index) => [120_000 * (index + 1), step] as const);
  const bug = ['pause alice', 'say bob c', 'say bob d', 'say bob e'].map(
    (step, index) => [900_000 + 1_600 * index, step] as const,
  );
  const actions = [...thinking, ...bug].map(([at, step]) => {
    const [verb = '', ...args] = step.split(' ');
    return { at, do: verb, args };
  });
  expect((await judge(scenarioOf(setup, { actions, now: 1_000_000 }))).kind).toBe('reproduced');
});
