/** Runs one phase for one submission, inside its sandbox. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { chmod, chown, mkdir, writeFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import type { Named } from '../../course/derive/our-versions.ts';
import { loadIncident } from '../../course/incidents/incidents.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { exerciseFile, folderOfNode } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLesson } from '../../course/lessons/sessions.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { installDependencies, installNodePackages } from '../../course/workspace/node-packages.ts';
import { readCommands } from '../../course/workspace/program-commands.ts';
import { programKind } from '../../course/workspace/programs.ts';
import { programFile } from '../../machine/bundle/programs.ts';
import { writeTree } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import { UserError } from '../../machine/user-error.ts';
import { checksOfFix, REPRODUCED } from '../../on-call/incident-checks.ts';
import { readScenario } from '../../on-call/read-work.ts';
import { describeReproduction, reproducerOf } from '../../on-call/verify-incident.ts';
import { type SessionTarget, sessionTarget } from '../../session/session-target.ts';
import type { Stack } from '../../stack/stack.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import type { CheckInfo } from '../../verify/check.ts';
import { Engine } from '../../verify/engine.ts';
import { formatName } from '../../verify/functions/names.ts';
import type { Outcome } from '../../verify/outcome.ts';
import { causeOf, statusOf } from '../../verify/outcome.ts';
import { prepareCode } from '../../verify/pool/prepare.ts';
import { Workers } from '../../verify/pool/workers.ts';
import type { CheckResult, VerifyResult } from '../../verify/result.ts';
import type { Suite } from '../../verify/suite.ts';
import { loadSuite } from '../../verify/suite.ts';
import { copyWithOurVersions } from '../../verify/virtual/patched-copy.ts';
import type { Credit, PhaseReport, PhaseRequest } from './protocol.ts';
import { BUSY_SLOWNESS, creditFor, trackOfProgram } from './protocol.ts';

export interface Sandbox {
  /** Where to put the submission. This folder doesn't exist yet. */
  workspace: string;
  /** The id of the user that builds and runs live nodes, if that isn't this process's. */
  user: number | undefined;
}

/** How a language's tools say that they're too old, or that a package, a file, or an imported name doesn't exist. */
const MISSING_IMPORT =
  /Cannot find (package|module)|provide an export named|No module named|cannot import name|GOPROXY=off|go\.mod requires go|requires rustc|release version \d+ not supported|offline mode/;

const UNKNOWN_NAME = /(Attribute|Name|Reference)Error|is not a function/;

/** With one thread, memory use is the same on any machine. The other processors are grading other submissions. */
const THREADS = 1;

/** Puts a result that isn't a pass into words for the learner. */
type Explain = (result: VerifyResult, lesson: Lesson) => string;

/**
 * In a live phase, this process never loads the submission's code. It only talks to the nodes.
 * @throws Error if the machine keeps the phase from running
 */
export async function judgePhase(
  request: PhaseRequest,
  sandbox: Sandbox,
  explain: Explain,
): Promise<PhaseReport> {
  const { session, language, ids } = request;
  const target = await unpack(request, sandbox);
  if (target.track.isEmpty(sandbox.workspace, target.lesson)) {
    return allAre('failed', ids, 'Your program is still empty.');
  }
  const mistake = await readCommands(folderOfNode(target, 0)).catch((error: unknown) => error);
  if (mistake instanceof UserError) return allAre('failed', ids, describeMistake(mistake, sandbox));
  if (process.env.DSC_READY_NODE_MODULES) await installDependencies(folderOfNode(target, 0), () => {});
  if (!request.incident) {
    const suite = await loadSuite(
      target.track,
      session,
      language,
      programKind(sandbox.workspace, target.lesson),
    );
    return judgeSuite(suite, request, target, sandbox, explain);
  }

  const incident = await loadIncident(request.incident);
  const theirs = await readScenario(folderOfNode(target, 0), incident).catch((error: unknown) => {
    if (error instanceof UserError) return error;
    throw error;
  });
  if (theirs instanceof UserError) return allAre('failed', ids, theirs.message);
  if (!ids.includes(REPRODUCED.id)) {
    return judgeSuite(
      { functions: [], checks: await checksOfFix(incident, theirs, 'all') },
      request,
      target,
      sandbox,
      explain,
    );
  }
  const engine = new Engine(new Workers(THREADS));
  const found = await reproducerOf(engine)
    .reproduce(theirs, incident, language!, new AbortController().signal)
    .finally(() => engine.close());
  const credits = {
    reproduced: 'passed',
    harmless: 'failed',
    unfair: 'failed',
    'too-long': 'failed',
    unfinished: 'inconclusive',
  } as const;
  return allAre(credits[found.kind], ids, describeReproduction(found, incident));
}

function describeMistake({ message, why, fix }: UserError, { workspace }: Sandbox): string {
  return [message.replace(workspace + sep, ''), why, fix].join(' ');
}

function allAre(credit: Credit, ids: readonly string[], feedback: string): PhaseReport {
  return { outcomes: Object.fromEntries(ids.map((id) => [id, credit])), feedback };
}

async function judgeSuite(
  suite: Suite,
  request: PhaseRequest,
  target: SessionTarget,
  sandbox: Sandbox,
  explain: Explain,
): Promise<PhaseReport> {
  const { phase, language, ids, seed } = request;
  // Requests have a function's TypeScript name, whatever the language.
  const idInSuite = (id: string) =>
    suite.checks.some((check) => check.id === id) ? id : formatName(id, language ?? 'typescript');
  const isAsked = ({ id }: CheckInfo) => ids.map(idInSuite).includes(id);
  const checks = suite.checks.filter(isAsked);
  const functions = suite.functions.filter(isAsked);
  const replaced = suite.functions.filter(({ id }) => request.ours?.map(idInSuite).includes(id));
  const patched =
    language && replaced.length > 0 ? await putInOurVersions(replaced, target, language) : undefined;

  // One failure decides that item, and with an endless loop, each further check would use up more of the time limit.
  const isWholeSystem = target.track.kind === 'guided' && phase === 'virtual' && functions.length === 0;
  const engine = new Engine(phase === 'live' ? undefined : new Workers(THREADS));
  const verified = await engine
    .verify(
      {
        target,
        functions,
        checks,
        seed,
        phases: phase,
        whole: false,
        all: !isWholeSystem,
        afterRunaway: 'continue',
      },
      { signal: new AbortController().signal, withNodes: (judge) => onLiveNodes(target, sandbox, judge) },
    )
    .finally(() => engine.close());
  const result = patched?.ok ? patched.copy.asLearners(verified.result) : verified.result;
  const outcomes = result.results.map(({ outcome }) => outcome);
  // A syntax error can hide a function from the parser. Such a file costs its points, whichever functions are in it.
  const failsToLoad = outcomes.some(({ kind }) => kind === 'not-started');
  if (patched?.ok === false && !failsToLoad) {
    const { id, file } = patched.missing;
    const notSwapped = `${id} in ${exerciseFile(file, language!)}`;
    return { ...allAre('inconclusive', ids, ''), notSwapped };
  }
  for (const outcome of outcomes) {
    if (phase === 'virtual' && outcome.kind === 'inconclusive' && outcome.cause === 'machine')
      throw new Error(outcome.why);
  }
  const credits = creditAll(result.results);
  return {
    outcomes: Object.fromEntries(ids.map((id) => [id, credits.get(idInSuite(id)) ?? 'not-judged'])),
    feedback: result.verdict === 'pass' ? '' : explain({ ...result, unconfirmed: undefined }, target.lesson),
    unconfirmed: result.unconfirmed,
    missingImport: outcomes.flatMap(errorsOf).find((error) => MISSING_IMPORT.test(error)),
    hasCrashed: outcomes.some(
      (outcome) => outcome.kind === 'not-started' || UNKNOWN_NAME.test(errorsOf(outcome).join()),
    ),
    wasBusy: result.timeoutScale > BUSY_SLOWNESS,
    hadMachineProblem: outcomes.some((outcome) => statusOf(outcome) === 'environment'),
  };
}

/** Replaces these functions with our versions in the sandbox's files. Changes nothing if one of them is missing. */
async function putInOurVersions(functions: readonly Named[], target: SessionTarget, language: Language) {
  const theirs = { ...target, languages: [language] };
  const { texts } = await prepareCode(theirs);
  return copyWithOurVersions({ ...theirs, texts }, functions, {
    async of(_original, swaps) {
      await writeTree(theirs.code[language], new Map(swaps.map(({ file, text }) => [file, text])));
      return theirs;
    },
  });
}

/**
 * The credit for each result, by its id. After a failure, a later check might wait for something that the code never
 * does. So an inconclusive check after a failure counts as failed, unless the machine had a problem.
 */
function creditAll(results: readonly CheckResult[]): Map<string, Credit> {
  const checkStatuses = results.map(({ outcome }) => statusOf(outcome));
  const credits = results.map(({ outcome }) => creditFor(outcome));
  const creditAt = (index: number): Credit => {
    const followsFailure =
      credits.slice(0, index).includes('failed') && !checkStatuses.includes('environment');
    return credits[index] === 'inconclusive' && followsFailure ? 'failed' : credits[index]!;
  };
  return new Map(results.map(({ id }, index) => [id, creditAt(index)]));
}

/** The errors that the submission's compiler or runtime reported, among other output. */
function errorsOf(outcome: Outcome): string[] {
  const cause = causeOf(outcome);
  switch (cause.kind) {
    case 'not-started':
      return cause.nodes.flatMap(({ error, printed = [] }) => error?.message ?? printed);
    case 'broken':
      return cause.output;
    case 'wrong-function':
      return [cause.seen];
    default:
      return [];
  }
}

async function unpack(request: PhaseRequest, { workspace }: Sandbox): Promise<SessionTarget> {
  const { session, language, files } = request;
  const lesson = await loadLesson(session);
  const track = trackOfProgram(request);
  const chosen = language ?? 'typescript';
  const folder = join(workspace, track.codeFolder(lesson, chosen));
  await writeTree(folder, new Map(files.map(([path, content]) => [path, Buffer.from(content, 'base64')])));
  if (!track.hasProvidedCode) {
    // Any of them could be a script, and uploads lose their permissions.
    await Promise.all(files.map(([path]) => chmod(join(folder, path), 0o755)));
  }
  await writeFile(join(workspace, 'package.json'), '{ "type": "module" }');
  await installNodePackages(workspace);
  const languages = track.languages(workspace, lesson, [chosen]);
  const target = sessionTarget(workspace, lesson, languages, track);
  return { ...target, composeFile: composeFile(packagePath(), lesson) };
}

async function onLiveNodes(
  target: SessionTarget,
  { user }: Sandbox,
  judge: (stack: Stack) => Promise<VerifyResult>,
): Promise<VerifyResult> {
  const { createSessionStack } = await import('../../stack/session-stack.ts');
  await mkdir(target.home);
  const guest = user === undefined ? undefined : { user, built: await buildAs(user, target) };
  const stack = await createSessionStack({
    ...target,
    runtime: 'process',
    guest,
    ownPorts: true,
    mayListenAnywhere: true,
    report() {},
  });
  return judge(stack).finally(() => stack.remove());
}

/**
 * Builds the submission in a child process that runs as `user`.
 * @returns the folder to start the program in
 * @throws NodeDidNotStart with the compiler's output
 */
async function buildAs(user: number, target: SessionTarget): Promise<string> {
  const source = folderOfNode(target, 0);
  if (target.track.hasProvidedCode) return source;
  const home = join(target.workspace, 'built');
  await mkdir(home);
  await chown(home, user, user);
  const program = programFile('build-submission');
  const builder = fork(program, [source, home, String(user)], { stdio: 'ignore' });
  const [built] = await Promise.race([once(builder, 'message'), once(builder, 'close')]);
  if (built?.folder) return built.folder;
  throw built?.failures
    ? new NodeDidNotStart(built.failures)
    : new Error(built?.message ?? 'The build crashed.');
}
