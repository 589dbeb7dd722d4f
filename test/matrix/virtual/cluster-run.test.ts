import { createRequire } from 'node:module';
import { build, type Plugin } from 'esbuild';
import { expect, test } from 'vitest';
import { evaluate, runOf, solutionForPages } from '../../../src/book/clusters/page-scripts.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import type { ClusterRun } from '../../../src/observe/playback/cluster-run.ts';
import { FOR_PAGES } from '../../../src/simulator/browser/bundle.ts';
import type { Command } from '../../../src/simulator/browser/cluster.ts';
import { EPOCH } from '../../../src/simulator/world/clock.ts';
import type { CompiledProgram } from '../../../src/simulator/world/program-process.ts';
import { seededRandom } from '../../../src/stack/proxy/random.ts';
import type { FigureSetup } from '../../../src/web/player/figure-setup.ts';
import { everythingIn, readSetup, runTo } from '../../support/page-cluster.ts';

/** What readers can do, each as likely as the others. */
const COMMANDS: readonly ((node: string) => Command)[] = [
  (node) => ({ do: 'kill', args: [node] }),
  (node) => ({ do: 'restart', args: [node] }),
  (node) => ({ do: 'pause', args: [node] }),
  (node) => ({ do: 'resume', args: [node] }),
  (node) => ({ do: 'isolate', args: [node] }),
  () => ({ do: 'heal', args: [] }),
  () => ({ do: 'loss', args: ['30%'] }),
  (node) => ({ do: 'delay', args: ['50ms', node] }),
];

/** What they can do to a person in a chat. */
const TO_PEOPLE: readonly ((person: string) => Command)[] = [
  (person) => ({ do: 'say', args: [person, 'hello'] }),
  (person) => ({ do: 'pause', args: [person] }),
  (person) => ({ do: 'resume', args: [person] }),
  (person) => ({ do: 'isolate', args: [person] }),
];

/** Goes back and forth, and acts at random moments. */
async function play(
  run: ClusterRun,
  { plan, requests, server }: FigureSetup,
  random: () => number,
): Promise<void> {
  const nodes = plan.about.services;
  const call = (node: string): Command => ({
    do: 'call',
    args: [server ?? node, ...(choose(Object.values(requests)) ?? ['GET', '/health'])],
  });
  const choose = <T>(items: readonly T[]) => items[Math.floor(random() * items.length)]!;
  await run.goTo(500 + random() * 700);
  for (let step = 0; step < 8; step++) {
    const what = random();
    const person = random() < 0.5 ? plan.people?.at(random() * plan.people.length) : undefined;
    if (what < 0.5 && person) await run.act(choose(TO_PEOPLE)(person.name));
    else if (what < 0.5) await run.act(choose([...COMMANDS, call])(choose(nodes)));
    else if (what < 0.6) await run.stepBack();
    else if (what < 0.7) await run.goTo(random() * run.furthest);
    // A frame can end after any event, and each frame looks at the nodes.
    else {
      await run.advance(run.now + random() * 400, {
        isBusy: random() < 0.5,
        stopAfter: run.now + random() * 100,
      });
      if (random() < 0.5) await run.poll();
    }
  }
}

test.each([
  ['old-leader', 100],
  ['lost-reply', 20],
  ['paused-worker', 20],
  ['cut-ap', 20],
  ['quorum-read', 20],
  ['gap', 20],
])(
  '%s: after going back and forth %i times, the seed and the actions still give the same events',
  async (name, times) => {
    const setup = await readSetup(name);
    for (let seed = 1; seed <= times; seed++) {
      const plan = { ...setup.plan, seed };
      const run = await runOf({ plan, actions: [] });
      await play(run, setup, seededRandom(seed));
      await run.goTo(run.now + 100);
      const again = await runOf({ plan, actions: run.actions });
      await again.goTo(run.now);
      expect({ seed, events: everythingIn(again) }).toEqual({ seed, events: everythingIn(run) });
    }
  },
);

/** Leaves Node's own modules in place of the small ones for pages. */
const genuineModules: Plugin = {
  name: 'genuine-modules',
  setup({ onResolve }) {
    onResolve({ filter: /^(events|stream|util)$|modules\/(buffer|util)\.ts$/ }, ({ path }) => {
      return { path: `node:${path.replace(/^.*\/|\.ts$/g, '')}`, external: true };
    });
  },
};

test("the small modules for pages give the same events as Node's own", async () => {
  const { outputFiles } = await build({
    ...FOR_PAGES,
    entryPoints: [packagePath('src/observe/playback/cluster-run.ts')],
    format: 'cjs',
    platform: 'node',
    inject: [],
    plugins: [genuineModules, ...FOR_PAGES.plugins],
  });
  const module = { exports: {} as typeof import('../../../src/observe/playback/cluster-run.ts') };
  new Function('require', 'module', outputFiles[0]!.text)(createRequire(import.meta.url), module);
  const program = evaluate<CompiledProgram>(await solutionForPages(9));
  const { plan, actions } = await readSetup('old-leader');
  for (let seed = 1; seed <= 10; seed++) {
    const other = new module.exports.ClusterRun(program, { ...plan, seed }, actions);
    await other.goTo(4_500);
    const run = await runTo({ plan: { ...plan, seed }, actions }, 4_500);
    expect({ seed, events: everythingIn(run) }).toEqual({ seed, events: everythingIn(other) });
  }
});

test("a page's faults are on the virtual clock, too", async () => {
  const setup = await readSetup('old-leader');
  const { at } = setup.actions.find((action) => action.do === 'isolate')!;
  const run = await runTo(setup, at + 100);
  expect(run.model.faults.map((fault) => fault.at)).toEqual([EPOCH + at]);
});
