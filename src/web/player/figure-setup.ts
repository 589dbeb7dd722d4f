import { loadLesson } from '../../course/lessons/sessions.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { packagePath } from '../../machine/package-root.ts';
import type { RunPlan } from '../../observe/playback/observer.ts';
import { type ComposeModel, withNodes } from '../../stack/compose/model.ts';
import { readCompose } from '../../stack/compose/read-compose.ts';
import { systemNamed } from '../../systems/systems.ts';
import { inlineHtml } from '../drawing/figure.ts';
import type { FigureScript } from './figure-script.ts';

/** Everything that a page needs to play a figure's script. Plain JSON. */
export interface FigureSetup
  extends Pick<
    FigureScript,
    'actions' | 'autoplay' | 'begin' | 'end' | 'buttons' | 'requests' | 'server' | 'people'
  > {
  plan: RunPlan;
  /** HTML. */
  question: string;
}

/** A script without what only its still picture needs. */
type Plot = Omit<FigureScript, 'picture' | 'caption'>;

/** @param lead the words in front of its question */
export async function setupOf(script: Plot, lead = 'Predict first.'): Promise<FigureSetup> {
  const { actions, autoplay, begin, end, buttons, requests, server, people, question } = script;
  const plan = await planOf(script);
  return {
    plan,
    actions,
    autoplay,
    begin,
    buttons,
    requests,
    people,
    ...(end !== undefined && { end }),
    ...(server && { server }),
    question: `<b>${lead}</b> ${inlineHtml(question)}`,
  };
}

/** The course's own cluster, with the script's settings. */
async function planOf({ session, nodes, people, seed, settings }: Plot): Promise<RunPlan> {
  const lesson = await loadLesson(session);
  const file = composeFile(packagePath(), lesson);
  const model = chosen(await readCompose(file, { environment: {} }), nodes);
  const services = model.services.map(({ name, command, environment }) => {
    const own = Object(settings[name]) as Record<string, unknown>;
    const given = Object.entries({ ...settings, ...own }).filter(([, value]) => typeof value !== 'object');
    const changed = Object.fromEntries(given.map(([variable, value]) => [variable, String(value)]));
    return { name, command, environment: { ...environment, ...changed } };
  });
  const about = {
    session,
    title: lesson.title,
    system: lesson.system,
    runtime: 'simulated' as const,
    project: 'page',
    services: services.map(({ name }) => name),
    languages: services.map(() => 'typescript'),
    proxied: true,
  };
  const system = systemNamed(lesson.system);
  const programs = Object.entries(people).map(([person, node]) => {
    if (!system.personAt) throw new Error(`A figure of session ${session} can't have people.`);
    return system.personAt(services.find(({ name }) => name === node)!, person);
  });
  return { seed, services, people: programs, about };
}

function chosen(model: ComposeModel, nodes: FigureScript['nodes']): ComposeModel {
  if (typeof nodes === 'number') return withNodes(model, nodes);
  return { ...model, services: model.services.filter(({ name }) => nodes.includes(name)) };
}
