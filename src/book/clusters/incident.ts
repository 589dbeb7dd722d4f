import { brokenDeployment, type Deployment, fixedDeployment } from '../../course/incidents/deployment.ts';
import { incidentModule, type LoadedIncident, loadIncident } from '../../course/incidents/incidents.ts';
import { packagePath } from '../../machine/package-root.ts';
import { peopleOf } from '../../scenario/chat-person.ts';
import { usualNodes } from '../../verify/scenario/scenario-check.ts';
import { parseAction } from '../../web/player/action-words.ts';
import { type FigureSetup, setupOf } from '../../web/player/figure-setup.ts';
import type { Directive } from '../directives/directive.ts';
import { bundle, programForPages, systemScript } from './page-scripts.ts';

/** As in a scenario, node1 leads at first. By then, all nodes have started. */
const FIRST_ELECTION = '450 timeout node1';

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
  const script = {
    session: lesson.number,
    nodes,
    people: peopleOf(lesson, nodes),
    seed: 1,
    settings,
    begin: BEGIN_MS,
    autoplay: false,
    buttons: [],
    actions: lesson.withoutLeader ? [] : [parseAction(FIRST_ELECTION)],
    requests: Object.fromEntries(requests),
    question: `It counts once ${goal}. Press Run to let time pass.`,
  };
  return setupOf(script, 'Reproduce it.');
}

/** What each incident's figure loads, by file name: last night's code, ours, and what compares them. */
export async function incidentScripts(ids: readonly string[]): Promise<[file: string, text: string][]> {
  const scripts: [string, string][] = [];
  for (const id of ids) {
    const loaded = await loadIncident(id);
    const { system } = loaded.lesson;
    const fixed = await fixedDeployment(loaded, 'typescript');
    const broken = await brokenDeployment(loaded, 'typescript');
    const contents = `
      import { incident } from ${JSON.stringify(incidentModule(loaded))};
      const fixed = {
        program: ${await programForPages(fixed.code, system)},
        plan: ${JSON.stringify((await setupWith(fixed, loaded)).plan)},
      };
      const program = ${await programForPages(broken.code, system)};
      program.incident = { id: '${id}', impact: incident.impact, fixed };
      (globalThis.dscPrograms ??= {})['${id}'] = program;`;
    const own = await bundle({ stdin: { contents, resolveDir: packagePath() } });
    scripts.push([`incident-${id}.js`, (await systemScript(system)) + own]);
  }
  return scripts;
}
