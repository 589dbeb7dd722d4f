import { join } from 'node:path';
import { CHANGES_FILE, POSTMORTEM_FILE, SCENARIO_FILE } from '../../course/incidents/files.ts';
import type { IncidentReport, PlayedStep } from '../../verify/scenario/scenario-plan.ts';
import { cut } from '../output/cut.ts';
import { inline } from '../output/inline.ts';
import { type Page, paragraph } from '../output/paragraph.ts';
import { stacked } from '../output/rows.ts';
import { shownPath } from '../output/shown-path.ts';

/** A response is cut to this many columns, unless the output is verbose. */
const RESULT_COLUMNS = 200;

const INDENT = '    ';

type Options = Page & { verbose?: boolean };

/** Lists each step of a scenario with its response, plus the nodes' states and the users' screens when they change. */
export function playedLines(played: readonly PlayedStep[], { paint, width, verbose }: Options): string[] {
  return played.flatMap(
    ({ line, text, result, nodes, screens, showsImpact, isInBackground, endedAt = 0 }, index) => {
      const before = played[index - 1];
      const step = paint.bold(isInBackground ? `${text} &` : text);
      const isLate = isInBackground && endedAt > (played[index + 1]?.at ?? endedAt);
      const arrow = isLate ? '→ later: ' : '→ ';
      const lines = index === 0 ? [] : [paragraph(`${String(line || '').padStart(2)}  `, step, width)];
      if (result)
        lines.push(paragraph(INDENT + arrow, verbose ? result : cut(result, RESULT_COLUMNS), width));
      if (showsImpact) lines.push(paint.red(`${INDENT}✖ A client sees the harm during this step.`));
      const states = Object.entries(nodes).map((each) => each.join(' '));
      if (JSON.stringify(nodes) !== JSON.stringify(before?.nodes))
        lines.push(paint.dim(paragraph(INDENT, states.join(', '), width)));
      for (const [person, screen] of Object.entries(screens)) {
        if (screen !== before?.screens[person]) lines.push(paragraph(INDENT, `${person} ${screen}`, width));
      }
      return lines;
    },
  );
}

/**
 * @param crash the rows about an error in the learner's fix
 * @returns undefined if one of the session's checks failed; the caller explains that like any other failed check
 */
export function incidentLines(
  { folder, phase, played, text }: IncidentReport,
  crash: readonly string[],
  options: Options & { hasKeys?: boolean; shownPath(path: string): string },
): string[] | undefined {
  const { paint, width, hasKeys } = options;
  const say = (words: string) => paragraph('', inline(words, paint), width);
  const pathOf = (file: string) => options.shownPath(join(folder, file));
  if (phase === 'solved') {
    const next = `Answer the three questions in ${pathOf(POSTMORTEM_FILE)}. Then compare your answers with ours, and with a real case.`;
    return [
      paint.green(say("✔ Fixed. Your scenario, all of ours, and the session's checks all pass.")),
      '',
      say(next),
      ...(hasKeys ? [] : ['In that folder: dsc solution']),
    ];
  }
  if (!text) return undefined;
  const where =
    phase === 'fix'
      ? `The files are in ${folderWords(pathOf(''))}${hasKeys ? '' : `, and the recent changes in its ${CHANGES_FILE}`}.`
      : `Edit ${pathOf(SCENARIO_FILE)}. It runs on last night's code.`;
  const color = phase === 'reproduce' ? paint.yellow : paint.cyan;
  const verdict = text.split('\n\n').map((each) => color(say(each)));
  return stacked(playedLines(played, options), [...verdict, ...crash, paint.dim(say(where))]);
}

/** What to do about the ticket now, and in which file. Undefined once the incident is solved. */
export function nextAction({ folder, phase }: IncidentReport, shellFolder: string): string | undefined {
  const scenario = shownPath(shellFolder, join(folder, SCENARIO_FILE));
  return {
    reproduce: `To reproduce it, add faults and requests to ${scenario}.`,
    narrow: `To narrow it down, remove faults from ${scenario}.`,
    fix: `To fix it, edit the code in ${folderWords(shownPath(shellFolder, folder))}.`,
    solved: undefined,
  }[phase];
}

/** Whether `playedLines` cuts off any response when it isn't verbose. */
export function isShortened(played: readonly PlayedStep[]): boolean {
  return played.some(({ result = '' }) => cut(result, RESULT_COLUMNS) !== result);
}

function folderWords(path: string): string {
  return path === '.' ? 'this folder' : path;
}
