import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { signOf } from '../../observe/model/node-sign.ts';
import { CLIENT } from '../../scenario/step.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import type { Cell, SystemTable } from '../../systems/display.ts';
import { systemOf } from '../../systems/systems.ts';
import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { keyRingHtml } from '../../web/drawing/hash-ring.ts';
import { logHtml, logLegendHtml, logsIn } from '../../web/drawing/logs.ts';
import { peopleIn, personSign } from '../../web/drawing/people.ts';
import { nodeWords } from '../../web/drawing/ring.ts';
import { sceneSvg } from '../../web/drawing/scene.ts';
import type { FigureScript } from '../../web/player/figure-script.ts';
import type { FigureSetup } from '../../web/player/figure-setup.ts';
import { fence } from '../directives/code.ts';
import { runOf } from './page-scripts.ts';

/** The script's most important moment, for readers who can't watch it: as HTML, and as text for the terminal. */
export async function pictureOf(
  setup: Pick<FigureSetup, 'plan' | 'actions' | 'requests' | 'people'>,
  { picture }: FigureScript,
): Promise<{ html: string; text: string }> {
  const playback = await runOf(setup);
  await playback.goTo(picture);
  const { model, now } = playback;
  const client = Object.keys(setup.requests).length > 0 ? CLIENT : undefined;
  const scene = sceneSvg(model, { now: EPOCH + now, client, people: setup.people });
  const html = [scene, ...details(model)].join('\n');
  return { html, text: fence('text', rows(model).join('\n')) };
}

/** What matters in the system: its ring, its logs, or its table. */
function details(model: ClusterModel): string[] {
  const { view, nodes, faults } = model;
  if (!view) return [];
  const system = systemOf(view);
  const ring = system.ring?.(view);
  if (ring) return [keyRingHtml(ring)];
  const logs = logsIn(model);
  if (!logs) return [tableHtml(system.table(view, []))];
  if (logs.byOwner.size === 0) return [];
  const items = [...logs.byOwner].map(([name, log]) => {
    const node = nodes.find((candidate) => candidate.name === name);
    const person = { role: 'follower', cut: personSign(name, faults).isCut };
    const { role, cut } = node ? signOf(node, faults) : person;
    return `<li><span class="role ${role}${cut ? ' cut' : ''}">${name}</span>${logHtml(log)}</li>`;
  });
  return [`<div><ul class="cluster-logs">${items.join('')}</ul>${logLegendHtml(logs)}</div>`];
}

/** `node1   leader, term 2          n=1 (1)  n=2 (2)` */
function rows(model: ClusterModel): string[] {
  const { nodes, faults } = model;
  const logs = logsIn(model);
  const row = (name: string, state: readonly string[]) => {
    const entries = logs?.byOwner.get(name)?.words ?? [];
    return [name.padEnd(8), state.join(', ').padEnd(26), ...entries].join('  ').trimEnd();
  };
  const ofNodes = nodes.map((node) => {
    const isCut = signOf(node, faults).cut && node.status === 'running';
    return row(node.name, [...nodeWords(model, node), ...(isCut ? ['cut off'] : [])]);
  });
  const ofPeople = peopleIn(model).map(({ name }) =>
    row(name, personSign(name, faults).isCut ? ['cut off'] : []),
  );
  return [...ofNodes, ...ofPeople];
}

/** What matters in a system, as a table for a still picture. */
function tableHtml({ heads, rows }: SystemTable): string {
  const head = heads.map((name) => `<th scope="col">${escapeHtml(name)}</th>`);
  const lines = rows.map(([name = '', ...cells]) => {
    const rest = cells.map((cell) => `<td>${escapeHtml(cellText(cell))}</td>`);
    return `<tr><th scope="row">${escapeHtml(cellText(name))}</th>${rest.join('')}</tr>`;
  });
  return `<table class="cluster-table"><thead><tr>${head.join('')}</tr></thead><tbody>${lines.join('')}</tbody></table>`;
}

/** A cell as text. If it's a list, its items are separated by commas. */
function cellText(cell: Cell): string {
  return Array.isArray(cell) ? cell.map(({ text }) => text).join(', ') : String(cell);
}
