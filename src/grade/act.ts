/** Runs one act for one submission, inside its box. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { chmod, chown, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { folderOfNode } from '../course/lessons/languages.ts';
import type { Lesson } from '../course/lessons/lesson.ts';
import { loadLesson } from '../course/lessons/sessions.ts';
import { composeFile } from '../course/workspace/compose-folder.ts';
import { installDependencies, installNodePackages } from '../course/workspace/node-packages.ts';
import { writeTree } from '../machine/files/files.ts';
import { moduleExtension, packagePath } from '../machine/package-root.ts';
import { type SessionTarget, sessionTarget } from '../session/session-target.ts';
import type { Stack } from '../stack/stack.ts';
import { NodeDidNotStart } from '../stack/startup/node-did-not-start.ts';
import type { Property } from '../verify/check.ts';
import { Engine } from '../verify/engine.ts';
import { formatName } from '../verify/functions/names.ts';
import { LOCAL } from '../verify/local/platform.ts';
import type { Outcome } from '../verify/outcome.ts';
import { causeOf, NOT_REACHED, standingOf } from '../verify/outcome.ts';
import type { CheckResult, VerifyResult } from '../verify/result.ts';
import { loadSuite } from '../verify/suite.ts';
import type { ActReport, ActRequest, Credit } from './protocol.ts';
import { creditFor, trackOfProgram } from './protocol.ts';

export interface Box {
  /** Where to put the submission. This folder doesn't exist yet. */
  workspace: string;
  /** The id of the user that builds and runs live nodes, if that isn't this process's. */
  user: number | undefined;
}

/** How Node, Python, Go, and Cargo say that a package isn't installed. */
const NO_PACKAGE = /Cannot find package|No module named|GOPROXY=off|go\.mod requires go|offline mode/;

const SYNTAX_ERROR = /^(Syntax|Indentation|Tab)Error/;

/**
 * In a live act, this process never loads the submission's code. It only talks to the nodes.
 * @param explain puts a result that isn't a pass into words for the learner
 * @throws Error if the machine keeps the act from running
 */
export async function judgeAct(
  request: ActRequest,
  box: Box,
  explain: (result: VerifyResult, lesson: Lesson) => string,
): Promise<ActReport> {
  const { act, session, language, ids, seed } = request;
  const target = await unpack(request, box);
  if (target.track.isEmpty(box.workspace, target.lesson)) {
    return {
      outcomes: Object.fromEntries(ids.map((id) => [id, 'broken'])),
      feedback: 'Your program is still empty.',
    };
  }
  const suite = await loadSuite(target.track, session, language);
  // Requests have a function's TypeScript name, whatever the language.
  const idInSuite = (id: string) =>
    suite.checks.some((check) => check.id === id) ? id : formatName(id, language ?? 'typescript');
  const isAsked = ({ id }: Property) => ids.map(idInSuite).includes(id);
  const checks = suite.checks.filter(isAsked);
  const functions = suite.functions.filter(isAsked);

  // One thread needs the same memory on any machine. The other processors have other submissions.
  const engine = new Engine({ ...LOCAL, processors: 1 });
  const { result } = await engine.verify(
    { target, functions, checks, seed, acts: act, whole: false, all: true },
    { signal: new AbortController().signal, withNodes: (judge) => onLiveNodes(target, box, judge) },
  );
  const outcomes = result.results.map(({ outcome }) => outcome);
  for (const outcome of outcomes) {
    if (act === 'virtual' && outcome.kind === 'undecided' && outcome.cause === 'machine')
      throw new Error(outcome.why);
  }
  const credits = creditAll(result.results, checks[0]?.id);
  return {
    outcomes: Object.fromEntries(ids.map((id) => [id, credits.get(idInSuite(id)) ?? 'not-judged'])),
    feedback: result.verdict === 'pass' ? '' : explain({ ...result, unconfirmed: undefined }, target.lesson),
    unconfirmed: result.unconfirmed,
    isUnfinished: outcomes.some(({ kind }) => kind === 'to-write'),
    lacksPackage: outcomes.flatMap(errorsOf).some((error) => NO_PACKAGE.test(error)),
  };
}

/** The credit for each result, by its id. Code that's unfinished or doesn't start also costs the promises that it kept dsc from judging. */
function creditAll(results: readonly CheckResult[], firstCheck: string | undefined): Map<string, Credit> {
  const start = causeOf(results.find(({ id }) => id === firstCheck)?.outcome ?? NOT_REACHED);
  const isUnfinished = results.some(({ outcome }) => outcome.kind === 'to-write');
  const creditInRun = (outcome: Outcome): Credit => {
    const credit = creditFor(outcome);
    if (start.kind === 'not-started') {
      // Python can call the functions in other files, but a syntax error has to cost the same in both languages.
      const compiles = !start.nodes.some(({ error }) => SYNTAX_ERROR.test(error?.message ?? ''));
      return compiles && credit === 'kept' ? credit : 'broken';
    }
    // Some checks wait for what missing code never does. `dsc verify` doesn't even run them until it's written.
    return standingOf(outcome) === 'inconclusive' && isUnfinished ? 'broken' : credit;
  };
  return new Map(results.map(({ id, outcome }) => [id, creditInRun(outcome)]));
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

async function unpack({ session, language, files }: ActRequest, { workspace }: Box): Promise<SessionTarget> {
  const lesson = await loadLesson(session);
  const track = trackOfProgram({ language });
  const chosen = language ?? 'typescript';
  const folder = join(workspace, track.codeFolder(lesson, chosen));
  await writeTree(folder, new Map(files.map(([path, content]) => [path, Buffer.from(content, 'base64')])));
  // Any of them could be a script, and uploads lose their permissions.
  if (track.work === 'program') await Promise.all(files.map(([path]) => chmod(join(folder, path), 0o755)));
  await writeFile(join(workspace, 'package.json'), '{ "type": "module" }');
  await installNodePackages(workspace);
  if (process.env.DSC_READY_NODE_MODULES) await installDependencies(folder, () => {});
  const languages = track.languages(workspace, lesson, [chosen]);
  const target = sessionTarget(workspace, lesson, languages, track);
  return { ...target, composeFile: composeFile(packagePath(), lesson) };
}

async function onLiveNodes(
  target: SessionTarget,
  { user }: Box,
  judge: (stack: Stack) => Promise<VerifyResult>,
): Promise<VerifyResult> {
  const { createSessionStack } = await import('../stack/session-stack.ts');
  await mkdir(target.home);
  const guest = user === undefined ? undefined : { user, folder: await buildAs(user, target) };
  const stack = await createSessionStack({
    ...target,
    runtime: 'process',
    guest,
    ownPorts: true,
    report() {},
  });
  return judge(stack).finally(() => stack.remove());
}

/** @returns the folder that nodes run in @throws NodeDidNotStart with what the compiler printed */
async function buildAs(user: number, target: SessionTarget): Promise<string> {
  const source = folderOfNode(target, 0);
  if (target.track.work === 'functions') return source;
  const home = join(target.workspace, 'built');
  await mkdir(home);
  await chown(home, user, user);
  const program = new URL(`./build${moduleExtension}`, import.meta.url);
  const builder = fork(program, [source, home, String(user)], { stdio: 'ignore' });
  const [built] = await Promise.race([once(builder, 'message'), once(builder, 'close')]);
  if (built?.folder) return built.folder;
  throw built?.failures
    ? new NodeDidNotStart(built.failures)
    : new Error(built?.message ?? 'The build crashed.');
}
