import { loadIncident } from '../../course/incidents/incidents.ts';
import { trackOf } from '../../course/workspace/track.ts';
import { findFromScratch } from '../../course/workspace/workspace.ts';
import { shellWord } from '../../machine/shell-word.ts';
import { ExitCode } from '../../machine/user-error.ts';
import type { Context } from '../context.ts';
import { asTyped } from '../output/as-typed.ts';
import { paragraph } from '../output/paragraph.ts';
import { stacked } from '../output/rows.ts';
import { shownPath } from '../output/shown-path.ts';
import type { OptionsOf } from '../program/program.ts';
import { nextStep } from '../session/course-entries.ts';
import { type CourseReport, courseReport } from '../session/course-report.ts';
import {
  progressText,
  renderExtensions,
  renderProgressTable,
  renderProjects,
} from '../session/progress-text.ts';

/**
 * `dsc list`: the sessions, and what the learner has done in each; with a session, also its chapters and checks. In an
 * incident's folder, it shows only that incident.
 */
export async function run(options: OptionsOf<'list'>, context: Context): Promise<ExitCode> {
  const report = await courseReport(context.cwd);
  const incident = report.progress?.incident;
  if (options.session !== undefined) {
    if (incident) throw (await import('../on-call/in-incident.ts')).notInIncident();
    const { showSession } = await import('../session/session-details.ts');
    return showSession(options.session, options, report.sessions, context);
  }
  if (options.json) context.print(JSON.stringify(asJson(report), null, 2));
  else if (incident) context.print(...(await incidentLines(incident, report, context)));
  else context.print(...(await courseLines(report, context)));
  return ExitCode.ok;
}

/** Without a course folder, there are only the sessions and projects. */
function asJson({ workspace, progress, sessions, projects }: CourseReport): object {
  if (!progress) return { sessions, projects };
  const { fromScratch = false, incident, languages, session, quizzes } = progress;
  return { workspace, fromScratch, incident, languages, session, sessions, projects, quizzes };
}

async function courseLines(report: CourseReport, context: Context): Promise<string[]> {
  const { sessions } = report;
  return stacked(
    [...(await trackLines(report, context)), ...renderProgressTable(sessions, context)],
    [...renderExtensions(sessions, context), ...renderProjects(report.projects, context)],
    [...passedLines(report, context), ...(await nextStep(sessions, context))],
  );
}

/** If there's a from-scratch folder, says whether the list is about that track or the guided one. */
async function trackLines({ workspace }: CourseReport, { cwd, paint }: Context): Promise<string[]> {
  const own = await findFromScratch(cwd);
  if (!own) return [];
  const where = `(${workspace === own ? own : `from scratch: cd ${shellWord(shownPath(cwd, own))}`})`;
  return [`${paint.bold(workspace === own ? 'From scratch' : 'Guided')} ${paint.dim(where)}`];
}

/** How many sessions the learner has passed. If that's all of them, `nextStep` says so. */
function passedLines({ progress, sessions }: CourseReport, { width }: Context): string[] {
  const passed = sessions.filter(({ state }) => state === 'passed').length;
  if (!progress?.session || passed === sessions.length) return [];
  const what = `sessions ${trackOf(progress).label}`.trimEnd();
  const text = `You've passed ${passed} of ${sessions.length} ${what}. For details: dsc list ${progress.session}`;
  return [paragraph('', text, width)];
}

async function incidentLines(id: string, { sessions }: CourseReport, page: Context): Promise<string[]> {
  const { title, lesson } = await loadIncident(id);
  const own = sessions.find(({ number }) => number === lesson.number)!;
  return [
    page.paint.bold(paragraph('', `On call: "${title}"`, page.width)),
    paragraph('  ', progressText(own), page.width),
    '',
    own.passedAt ? 'Leave this folder to see the course.' : asTyped('Next: npx dsc'),
  ];
}
