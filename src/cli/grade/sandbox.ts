/**
 * The program that runs in a grader's sandbox. It reads a `PhaseRequest`, and prints a `PhaseReport`. Its arguments are an
 * empty folder and, if it's root, the id of the user that live nodes run as.
 */

import { on } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Chalk } from 'chalk';
import { formatLanguages } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { judgePhase, type Sandbox } from '../../grade/sandboxes/phase.ts';
import type { PhaseReport, PhaseRequest } from '../../grade/sandboxes/protocol.ts';
import { ExitCode } from '../../machine/user-error.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { VerifyResult } from '../../verify/result.ts';
import { commandLine } from '../program/program.ts';
import { explainResult, plainPage } from '../verify/verdict-text.ts';

const sandbox: Sandbox = {
  workspace: join(process.argv[2]!, 'course'),
  user: Number(process.argv[3]) || undefined,
};

process.umask(0o022);
// Stdin closes only if `dsc grade` has exited.
const input = createInterface(process.stdin).on('close', () => process.exit(ExitCode.interrupted));
judge().then(
  (report) => process.stdout.write(`\n${JSON.stringify(report)}\n`, () => process.exit(ExitCode.ok)),
  (error: Error) => process.stderr.write(`${error.message}\n`, () => process.exit(ExitCode.environment)),
);

async function judge(): Promise<PhaseReport> {
  const lines = on(input, 'line');
  // Skip the first line, because some container engines put the body of dockerode's attach request there.
  await lines.next();
  const [line] = (await lines.next()).value!;
  const request: PhaseRequest = JSON.parse(line);
  return judgePhase(request, sandbox, (result, lesson) => feedbackFor(result, lesson, request));
}

/** What `dsc verify` would tell the learner. */
function feedbackFor(
  result: VerifyResult,
  lesson: Lesson,
  { phase, language, incident }: PhaseRequest,
): string {
  const lang = language && formatLanguages([language]);
  const typed = { session: String(lesson.number), lang };
  const lines = explainResult(result, lesson, {
    ...plainPage({ paint: new Chalk({ level: 0 }), width: 80, shellFolder: sandbox.workspace }),
    command: commandLine('verify', typed),
    again: commandLine('verify', phase === 'live' ? { ...typed, live: true } : typed),
    flags: { lang },
    // `hasKeys` leaves out suggested commands, which don't work in an incident's folder.
    hasKeys: incident !== undefined,
  });
  return withNpx(lines.join('\n'));
}
