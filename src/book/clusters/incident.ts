import { brokenDeployment, type Deployment, fixedDeployment } from '../../course/incidents/deployment.ts';
import { incidentModule, type LoadedIncident, loadIncident } from '../../course/incidents/incidents.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { packagePath } from '../../machine/package-root.ts';
import { peopleOf } from '../../scenario/chat-person.ts';
import { IMPORT_CLIENT } from '../../simulator/browser/bundle.ts';
import { readCompose } from '../../stack/compose/read-compose.ts';
import { scenarioTargetOf, usualNodes } from '../../verify/scenario/scenario-check.ts';
import { parseAction } from '../../web/player/action-words.ts';
import { type FigureSetup, setupOf } from '../../web/player/figure-setup.ts';
import type { Directive } from '../directives/directive.ts';
import { bundle, programForPages, systemScript } from './page-scripts.ts';

/** By then, all nodes have started, virtual ms. */
const STARTED_MS = 450;

/** When the reader takes over, virtual ms. */
const BEGIN_MS = 1000;

/** `{{#incident session-4}}`: the ticket, and the colleague's cluster, in which the reader's clicks are the scenario. */
export const incident: Directive<Promise<string>> = {
  async html({ argument }) {
    const loaded = await loadIncident(argument);
    const setup = await setupWith(await brokenDeployment(loaded, 'typescript'), loaded);
    return [
      `${complaintOf(loaded)}\n`,
      `<figure class="figure cluster" data-incident="${loaded.id}" id="cluster-${loaded.id}">`,
      `<div class="cluster-still"><p>${setup.question} <code>npx dsc oncall ${loaded.id}</code></p></div>`,
      // A "<" could end the element.
      `<script type="application/json">${JSON.stringify(setup).replaceAll('<', '\\u003c')}</script>`,
      '</figure>',
    ].join('\n');
  },
  async terminal({ argument }) {
    const loaded = await loadIncident(argument);
    return `${complaintOf(loaded)}\n\nTo take this ticket: \`npx dsc oncall ${loaded.id}\``;
  },
};

function complaintOf({ title, ticket }: LoadedIncident): string {
  return `**"${title}."** ${ticket}`;
}

async function setupWith(
  { settings }: Deployment,
  { lesson, goal, examples, nodes: own }: LoadedIncident,
): Promise<FigureSetup> {
  const nodes = own ?? (await usualNodes(lesson));
  const calls = Object.entries(examples).filter(([, step]) => step.split(' ')[0] === 'call');
  // The reader chooses the node, and no call waits for its response.
  const requests = calls.map(([label, step]) => [label, step.replace(/ &$/, '').split(' ').slice(2)]);
  const people = peopleOf(lesson, nodes);
  // As in a scenario, node1 leads at first, and people join only once the servers can take them.
  const election = lesson.withoutLeader ? [] : ['timeout node1'];
  const joins = Object.keys(people).map((name) => `restart ${name}`);
  const script = {
    session: lesson.number,
    nodes,
    people,
    seed: 1,
    settings,
    begin: BEGIN_MS,
    autoplay: false,
    buttons: [],
    actions: [...election, ...joins].map((step) => parseAction(`${STARTED_MS} ${step}`)),
    requests: Object.fromEntries(requests),
    question: `It counts once ${goal}. Press Run to let time pass.`,
  };
  const setup = await setupOf(script, 'Reproduce it.');
  // Messages are as fast as in the terminal, or a reader would see races that no scenario has.
  return { ...setup, plan: { ...setup.plan, travelMs: [0, 0], earliest: BEGIN_MS } };
}

/** What each incident's figure loads, by file name: last night's code, ours, and the judge. */
export async function incidentScripts(ids: readonly string[]): Promise<[file: string, text: string][]> {
  const scripts: [string, string][] = [];
  for (const id of ids) {
    const loaded = await loadIncident(id);
    const { lesson } = loaded;
    const { system } = lesson;
    const model = await readCompose(composeFile(packagePath(), lesson), { environment: {} });
    const services = model.services.map(({ name, command, environment }) => ({ name, command, environment }));
    const target = scenarioTargetOf(lesson, loaded.nodes ?? services.map(({ name }) => name));
    const deployed = async ({ code, settings }: Deployment) =>
      `{ program: ${await programForPages(code, system)}, settings: ${JSON.stringify(settings)} }`;
    const contents = `
      import { incident } from ${JSON.stringify(incidentModule(loaded))};
      ${IMPORT_CLIENT}
      import { preparePeople } from './src/scenario/chat-person.ts';
      import { pageIncident } from './src/web/player/page-incident.ts';
      const trial = {
        ...${JSON.stringify({ services, target })},
        gather: preparePeople(${JSON.stringify(peopleOf(lesson, target.nodes))}, Client),
        impact: incident.impact,
        broken: ${await deployed(await brokenDeployment(loaded, 'typescript'))},
        fixed: ${await deployed(await fixedDeployment(loaded, 'typescript'))},
      };
      const { program } = trial.broken;
      program.incident = pageIncident('${id}', trial);
      (globalThis.dscPrograms ??= {})['${id}'] = program;`;
    const own = await bundle({ stdin: { contents, resolveDir: packagePath() } });
    scripts.push([`incident-${id}.js`, (await systemScript(system)) + own]);
  }
  return scripts;
}
