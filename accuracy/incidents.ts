/**
 * Shows that every incident is what it claims to be, in both languages.
 *   npm run accuracy -- incidents [session-4 finale ...] [--lang py] [--every n]
 * Our fix has to pass the whole session, too. The wrong fixes and the copied timeline are tried in TypeScript.
 * `--every 3` takes a third of the incidents (shard.ts says which).
 */

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import {
  brokenDeployment,
  type Deployment,
  deploymentWith,
  filesOfDeployment,
  fixedDeployment,
} from '../src/course/incidents/deployment.ts';
import { LAST_NIGHT_FILE, SCENARIO_FILE } from '../src/course/incidents/files.ts';
import type { Incident } from '../src/course/incidents/incident.ts';
import { incidentIds, type LoadedIncident, loadIncident } from '../src/course/incidents/incidents.ts';
import { nightScenario } from '../src/course/incidents/night.ts';
import { type Language, parseLanguages } from '../src/course/lessons/languages.ts';
import { createTemporaryFolder, removeFolder, writeTree } from '../src/machine/files/files.ts';
import { planFor } from '../src/on-call/incident-checks.ts';
import { setUpIncident } from '../src/on-call/incident-folder.ts';
import { episodeOf } from '../src/on-call/last-night.ts';
import { planIncident } from '../src/on-call/plan-incident.ts';
import { diagnose, reproducerOf, verifyIncident } from '../src/on-call/verify-incident.ts';
import { findTarget } from '../src/session/session-target.ts';
import { Engine } from '../src/verify/engine.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import { firstToExplain } from '../src/verify/result.ts';
import { SCENARIO_SEEDS } from '../src/verify/scenario/scenario-plan.ts';
import { showsImpact } from '../src/verify/virtual/impact.ts';
import { copyTimeline } from './on-call/copy-timeline.ts';
import { REFUSE, WRONG_FIXES } from './on-call/wrong-fixes.ts';
import { shareOf } from './shard.ts';

/** A copy of their timeline must not even reproduce them. */
const TAKE_AN_INFERENCE = ['session-4', 'session-9', 'session-10'];

const { values, positionals } = parseArgs({
  options: { lang: { type: 'string', default: 'ts,py' }, every: { type: 'string', default: '1' } },
  allowPositionals: true,
});
const ids = shareOf(positionals.length > 0 ? positionals : await incidentIds(), Number(values.every));
const all = parseLanguages(values.lang).flatMap((language) => ids.map((id) => ({ id, language })));
const { signal } = new AbortController();
const engine = new Engine();
const reproducer = reproducerOf(engine);

for (const each of all) {
  const began = performance.now();
  const folder = createTemporaryFolder('incident');
  try {
    const incident = await loadIncident(each.id);
    await checkScenarios(incident, each.language);
    await checkFixes(incident, each.language, folder);
    await checkNight(incident, each.language, folder);
    console.log(`ok     ${each.id} ${each.language} (${Math.round((performance.now() - began) / 1000)} s)`);
  } catch (error) {
    console.log(`FAILED ${each.id} ${each.language}: ${(error as Error).message}`);
    process.exitCode = 1;
  } finally {
    await removeFolder(folder);
  }
}
await engine.close();

async function checkScenarios(incident: LoadedIncident, language: Language): Promise<void> {
  const play = async (lines: readonly string[], deployment: Deployment, first: number, count: number) =>
    reproducer.play(await planFor(incident, lines.join('\n')), deployment, incident, signal, {
      first,
      count,
    });
  const broken = await brokenDeployment(incident, language);
  for (const seed of [1, 2, 3]) {
    assert(
      showsImpact(await play(incident.scenario, broken, seed, 1)),
      `our scenario does no harm with seed ${seed}`,
    );
  }
  const ours = await planFor(incident, incident.scenario.join('\n'));
  const spare = await reproducer.findSpareFault(ours, incident, language, signal);
  assert(!spare, `our scenario doesn't need "${spare?.[0]?.text}"`);
  for (const { scenario, ...rest } of incident.variations) {
    const plan = { ...ours, ...rest, source: scenario.join('\n') };
    const run = await reproducer.play(plan, broken, incident, signal, { count: 1 });
    assert(showsImpact(run), `this variation does no harm: ${scenario}`);
  }
  for (const lines of [[], Object.values(incident.examples)]) {
    const { outcome, played } = await play(lines, broken, 1, lines.length > 0 ? SCENARIO_SEEDS : 1);
    assert.equal(outcome.kind, 'passed', `"${lines}" is enough to reproduce it`);
    assert.deepEqual(
      played?.flatMap(({ problem }) => problem ?? []),
      [],
    );
  }
  // If it takes two causes, each of them is harmless alone, too.
  const causes = incident.changes.filter(({ isCause }) => isCause);
  for (const change of incident.changes.filter(({ isCause }) => !isCause || causes.length > 1)) {
    const { outcome } = await play(
      incident.scenario,
      await deploymentWith([change], incident, language),
      1,
      2,
    );
    assert.equal(outcome.kind, 'passed', `"${change.title}" isn't harmless`);
  }
}

/** @param folder where the incident is set up */
async function checkNight(incident: LoadedIncident, language: Language, folder: string): Promise<void> {
  const broken = await brokenDeployment(incident, language);
  const play = async (lastNight: Incident['lastNight']) =>
    reproducer.play(
      await planFor(incident, nightScenario({ ...incident, lastNight })),
      broken,
      incident,
      signal,
      { count: 1 },
    );
  const episodes = incident.lastNight;
  assert(episodes.length === 5 || episodes.length === 6, `the night has ${episodes.length} episodes`);
  const { played = [] } = await play(episodes);
  assert.deepEqual(
    played.flatMap(({ problem }) => problem ?? []),
    [],
  );
  const withImpact = episodeOf(played.find((step) => step.showsImpact)?.line ?? 0, incident);
  assert(withImpact > 0 && withImpact < episodes.length - 1, "the harmful episode isn't in the middle");
  const { outcome } = await play(episodes.toSpliced(withImpact, 1));
  assert.equal(outcome.kind, 'passed', `the other episodes do harm, too: ${outcomeWords(outcome)}`);
  if (language !== 'typescript') return;

  const phaseWith = async (source: string) => {
    const scenario = await planFor(incident, source);
    return (await diagnose(engine, { folder, scenario, language }, { signal })).phase;
  };
  const timeline = await readFile(join(folder, LAST_NIGHT_FILE), 'utf8');
  for (const source of [timeline, timeline.split('\n\n')[withImpact]!].map(copyTimeline)) {
    const allowed = TAKE_AN_INFERENCE.includes(incident.id) ? ['reproduce'] : ['reproduce', 'narrow'];
    assert(allowed.includes(await phaseWith(source)), `this copy of the timeline gets too far:\n${source}`);
  }
  const exactCopy = episodes[withImpact]!.join('\n');
  assert.equal(await phaseWith(exactCopy), 'narrow', 'the harmful episode has no spare fault');
}

async function checkFixes(incident: LoadedIncident, language: Language, folder: string): Promise<void> {
  // This also shows that last night's run does harm.
  const target = await findTarget(await setUpIncident(folder, incident, language, engine, signal));
  const failureOf = async (deployment: Deployment, allChecks = true) => {
    await writeTree(folder, filesOfDeployment(deployment).set(SCENARIO_FILE, incident.scenario.join('\n')));
    const plan = await planIncident(target);
    // The first two checks have the same scenario here.
    const checks = plan.checks.toSpliced(1, 1).filter(({ scenario }) => scenario || allChecks);
    const { result } = await verifyIncident(engine, { ...plan, checks }, { signal });
    assert.match(result.incident?.phase ?? '', /fix|solved/, result.incident?.text ?? '');
    return firstToExplain(result.results);
  };
  const ours = await failureOf(await fixedDeployment(incident, language));
  assert(!ours, `our fix fails ${ours?.id}: ${ours && outcomeWords(ours.outcome)}`);
  const refusing = await failureOf(await deploymentWith([...incident.changes, REFUSE], incident, language));
  assert.equal(refusing?.outcome.kind, 'broken', 'refusing all requests is a fix');
  const wrongFixes = Object.entries(WRONG_FIXES[incident.id] ?? {});
  assert(wrongFixes.length >= 3, 'it needs three wrong fixes');
  for (const [does, edits] of language === 'typescript' ? wrongFixes : []) {
    const failure = await failureOf(
      await deploymentWith([...incident.changes, edits], incident, language),
      false,
    );
    assert.equal(failure?.outcome.kind, 'broken', `a fix that ${does} passes`);
  }
  if (!incident.choice) return;
  for (const edits of [[], incident.changes.filter(({ isCause }) => !isCause)]) {
    const undone = await failureOf(await deploymentWith(edits, incident, language), false);
    assert(
      incident.choice.needs.some(({ id }) => id === undone?.id),
      "going back doesn't fail any need",
    );
  }
}
