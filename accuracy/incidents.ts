/**
 * Shows that every incident is what it claims to be, in both languages.
 *   npm run accuracy -- incidents [session-4 finale ...] [--lang py]
 * Our fix has to pass the whole session, too.
 */
import assert from 'node:assert/strict';
import { parseArgs } from 'node:util';
import {
  brokenDeployment,
  type Deployment,
  deploymentWith,
  filesOfDeployment,
  fixedDeployment,
} from '../src/course/incidents/deployment.ts';
import type { Edits } from '../src/course/incidents/incident.ts';
import { incidentIds, type LoadedIncident, loadIncident } from '../src/course/incidents/incidents.ts';
import { type Language, parseLanguages } from '../src/course/lessons/languages.ts';
import { SCENARIO_FILE } from '../src/course/workspace/incident-files.ts';
import { createTemporaryFolder, removeFolder, writeTree } from '../src/machine/files/files.ts';
import { setUpIncident } from '../src/session/on-call/incident-folder.ts';
import { planIncident } from '../src/session/on-call/plan-incident.ts';
import { findTarget } from '../src/session/session-target.ts';
import { Engine } from '../src/verify/engine.ts';
import { LOCAL } from '../src/verify/local/platform.ts';
import { planFor } from '../src/verify/on-call/incident-checks.ts';
import { reproducerOf, verifyIncident } from '../src/verify/on-call/verify-incident.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import { firstToExplain } from '../src/verify/result.ts';
import { SCENARIO_SEEDS } from '../src/verify/scenario/scenario-check.ts';
import { showsHarm } from '../src/verify/virtual/damage.ts';

/** Nodes that are healthy, but refuse all other HTTP requests. No client can see a wrong value then. */
const REFUSE: Edits = {
  typescript: [
    [
      'shared/http-server.ts',
      '    const { params } = match;',
      "if (path !== '/health') throw new HttpError(503, 'closed', 'No.');\nconst { params } = match;",
    ],
  ],
  python: [
    [
      'shared/http_server.py',
      'route, params = match\n',
      'route, params = match\n        if path != "/health": raise HttpError(503, "closed", "No.")\n',
    ],
  ],
};

const { values, positionals } = parseArgs({
  options: { lang: { type: 'string', default: 'ts,py' } },
  allowPositionals: true,
});
const ids = positionals.length > 0 ? positionals : await incidentIds();
const all = parseLanguages(values.lang).flatMap((language) => ids.map((id) => ({ id, language })));
const { signal } = new AbortController();
const engine = new Engine(LOCAL);
const reproducer = reproducerOf(engine);

for (const each of all) {
  const began = performance.now();
  const folder = createTemporaryFolder('incident');
  try {
    const incident = await loadIncident(each.id);
    await checkScenarios(incident, each.language);
    await checkFixes(incident, each.language, folder);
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
      showsHarm(await play(incident.scenario, broken, seed, 1)),
      `our scenario does no harm with seed ${seed}`,
    );
  }
  for (const lines of [[], Object.values(incident.examples)]) {
    const { outcome, played } = await play(lines, broken, 1, lines.length > 0 ? SCENARIO_SEEDS : 1);
    assert.equal(outcome.kind, 'kept', `"${lines}" is enough to reproduce it`);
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
    assert.equal(outcome.kind, 'kept', `"${change.title}" isn't harmless`);
  }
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
    assert.notEqual(result.incident?.phase, 'reproduce', result.incident?.text ?? '');
    return firstToExplain(result.results);
  };
  const ours = await failureOf(await fixedDeployment(incident, language));
  assert(!ours, `our fix fails ${ours?.id}: ${ours && outcomeWords(ours.outcome)}`);
  const refusing = await failureOf(await deploymentWith([...incident.changes, REFUSE], incident, language));
  assert.equal(refusing?.outcome.kind, 'broken', 'refusing all requests is a fix');
  if (!incident.choice) return;
  for (const edits of [[], incident.changes.filter(({ isCause }) => !isCause)]) {
    const undone = await failureOf(await deploymentWith(edits, incident, language), false);
    assert(
      incident.choice.needs.some(({ id }) => id === undone?.id),
      "going back doesn't fail any need",
    );
  }
}
