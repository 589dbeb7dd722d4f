/**
 * The program that runs in a box. It reads an `ActRequest`, and prints an `ActReport`. Its arguments are an empty folder
 * and, if it's root, the id of the user that live nodes run as.
 */
import { fork } from 'node:child_process';
import { on, once } from 'node:events';
import { chmod, chown, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Chalk } from 'chalk';
import { formatLanguages } from '../../course/lessons/languages.ts';
import { loadLesson } from '../../course/lessons/sessions.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { isEmptyProgram, programLanguage } from '../../course/workspace/empty-programs.ts';
import { installNodePackages } from '../../course/workspace/node-packages.ts';
import { writeTree } from '../../machine/files/files.ts';
import { moduleExtension, packagePath } from '../../machine/package-root.ts';
import { ExitCode } from '../../machine/user-error.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import type { Check } from '../../verify/check.ts';
import { loadFunctions } from '../../verify/functions/load-functions.ts';
import { formatName } from '../../verify/functions/names.ts';
import { loadChecks, loadStages } from '../../verify/load-checks.ts';
import { isLiveOnly } from '../../verify/pool/jobs.ts';
import type { RunOptions } from '../../verify/run.ts';
import type { VerifyResult } from '../../verify/verdict.ts';
import { shownPath } from '../output/shown-path.ts';
import { type SessionTarget, sessionTarget } from '../session/session-target.ts';
import { verifySummary } from '../verify/verdict-text.ts';
import type { ActReport, ActRequest, Outcome } from './protocol.ts';

type Options = SessionTarget & RunOptions;

const workspace = join(process.argv[2]!, 'course');
const user = Number(process.argv[3]) || undefined;

process.umask(0o022);
// The input ends only if `dsc grade` is gone.
const input = createInterface(process.stdin).on('close', () => process.exit(ExitCode.interrupted));
try {
  const lines = on(input, 'line');
  // The first line doesn't count, because some engines put the body of dockerode's own request there.
  await lines.next();
  const [line] = (await lines.next()).value!;
  const report = await judge(JSON.parse(line));
  process.stdout.write(`\n${JSON.stringify(report)}\n`, () => process.exit(ExitCode.ok));
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n`, () => process.exit(ExitCode.environment));
}

async function judge(request: ActRequest): Promise<ActReport> {
  const { act, session, language, ids, seed } = request;
  const target = await unpack(request);
  const forEach = (outcome: (id: string) => Outcome) =>
    Object.fromEntries(ids.map((id) => [id, outcome(id)]));
  if (!language && isEmptyProgram(workspace, target.lesson.system))
    return { outcomes: forEach(() => 'broken'), feedback: 'Your program is still empty.' };
  const checks = (await (language ? loadChecks : loadStages)(session)).filter(({ id }) => ids.includes(id));
  const options = { ...target, checks, seed, all: true, onEvent() {}, signal: new AbortController().signal };
  const spelled = (id: string) => (checks.some((check) => check.id === id) ? id : formatName(id, language!));
  const result = await (act === 'live' ? onLiveNodes(options) : inVirtualTime(options, ids.map(spelled)));
  const failures = whyNotStarted(result, checks);
  // Python can call the functions in other files, but a syntax error has to cost the same in both languages.
  const compiles = !failures?.some(({ error }) =>
    /^(Syntax|Indentation|Tab)Error/.test(error?.message ?? ''),
  );
  const counted = (outcome: Outcome) => (!failures || (compiles && outcome === 'kept') ? outcome : 'broken');
  return {
    outcomes: forEach((id) => counted(outcomeOf(spelled(id), result))),
    feedback: result.verdict === 'pass' ? '' : withNpx(explain(result, target, request)),
    isUnfinished: result.results.some(({ toWrite }) => toWrite),
  };
}

async function unpack({ session, language, files }: ActRequest): Promise<SessionTarget> {
  const lesson = await loadLesson(session);
  const folder = join(workspace, language ?? lesson.system);
  await writeTree(folder, new Map(files.map(([path, content]) => [path, Buffer.from(content, 'base64')])));
  // Any of them could be a script, and uploads lose their permissions.
  if (!language) await Promise.all(files.map(([path]) => chmod(join(folder, path), 0o755)));
  await writeFile(join(workspace, 'package.json'), '{ "type": "module" }');
  await installNodePackages(workspace);
  const languages = [language ?? programLanguage(workspace, lesson.system)!];
  const target = sessionTarget(workspace, lesson, languages, { fromScratch: !language });
  return { ...target, composeFile: composeFile(packagePath(), lesson) };
}

async function inVirtualTime(options: Options, ids: readonly string[]): Promise<VerifyResult> {
  const { LOCAL } = await import('../../verify/local/platform.ts');
  const { Workers } = await import('../../verify/pool/workers.ts');
  const { Reference } = await import('../../verify/virtual/reference.ts');
  const { verifySimulated } = await import('../../verify/virtual/virtual-act.ts');
  // One thread needs the same memory on any machine. The other processors have other submissions.
  const threads = { workers: new Workers(LOCAL, 1), reference: new Reference(LOCAL) };
  const all = options.fromScratch ? [] : await loadFunctions(options.lesson.number, options.languages[0]!);
  const functions = all.filter(({ id }) => ids.includes(id));
  const result = await toTheEnd(options.checks, (checks) =>
    verifySimulated({
      ...options,
      ...threads,
      checks,
      functions: checks === options.checks ? functions : [],
    }),
  );
  const trouble = result.results.find(({ verdict }) => verdict === 'environment');
  if (trouble) throw new Error(trouble.problem!.why);
  return result;
}

/** This process never loads the submission's code. It only talks to the nodes. */
async function onLiveNodes(options: Options): Promise<VerifyResult> {
  const { createSessionStack } = await import('../../stack/session-stack.ts');
  const { notBuilt, verifyLive } = await import('../../verify/live-act.ts');
  try {
    await mkdir(options.home);
    const guest = user === undefined ? undefined : { user, folder: await buildAs(user, options) };
    const stack = await createSessionStack({
      ...options,
      runtime: 'process',
      guest,
      ownPorts: true,
      report() {},
    });
    const judging = toTheEnd(options.checks, (checks) => verifyLive({ ...options, checks, stack }));
    return await judging.finally(() => stack.remove());
  } catch (error) {
    if (error instanceof NodeDidNotStart) return notBuilt(error, options);
    throw error;
  }
}

/** @returns the folder that nodes run in @throws NodeDidNotStart with what the compiler printed */
async function buildAs(user: number, { code, languages, fromScratch }: SessionTarget): Promise<string> {
  const source = code[languages[0]!];
  if (!fromScratch) return source;
  const home = join(workspace, 'built');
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

/** A run ends if a node doesn't start. If that's only in some checks, the others still earn their points. */
async function toTheEnd(checks: readonly Check[], run: (checks: readonly Check[]) => Promise<VerifyResult>) {
  const result = await run(checks);
  for (let last = result; last.results.at(-1)?.failure?.notStarted && !whyNotStarted(result, checks); ) {
    const rest = checks.slice(checks.findIndex(({ id }) => id === last.results.at(-1)!.id) + 1);
    if (rest.length === 0) break;
    last = await run(rest);
    result.results.push(...last.results);
    result.notJudged = [
      ...result.notJudged.filter(({ reason }) => reason !== 'not-reached'),
      ...last.notJudged,
    ];
  }
  return result;
}

/** @returns undefined if the nodes started for the first check */
function whyNotStarted({ results }: VerifyResult, [first]: readonly Check[]) {
  return results.find(({ id }) => id === first?.id)?.failure?.notStarted;
}

function outcomeOf(id: string, { results, notJudged }: VerifyResult): Outcome {
  const entry = [...results, ...notJudged].find((each) => each.id === id);
  if (!entry || 'reason' in entry) return entry?.reason === 'not-reached' ? 'no-verdict' : 'other-act';
  if (isLiveOnly(entry)) return 'other-act';
  // Some checks wait for what a stub never does. `dsc verify` doesn't even run them until everything is written.
  if (entry.verdict === 'inconclusive' && results.some(({ toWrite }) => toWrite)) return 'broken';
  return entry.verdict === 'pass' ? 'kept' : entry.verdict === 'fail' ? 'broken' : 'no-verdict';
}

function explain(
  result: VerifyResult,
  { lesson, fromScratch }: SessionTarget,
  { act, language }: ActRequest,
): string {
  const lang = language && formatLanguages([language]);
  const command = `dsc verify ${lesson.number}${lang ? ` --lang ${lang}` : ''}`;
  const lines = verifySummary(result, lesson, {
    paint: new Chalk({ level: 0 }),
    width: 80,
    height: Infinity,
    shownPath: (path) => shownPath(workspace, path),
    command,
    again: act === 'live' ? `${command} --live` : command,
    flags: { lang },
    own: true,
    fromScratch,
    whole: true,
    nodesRun: true,
    next: [],
    run: undefined,
    book: undefined,
  });
  // The last line has the duration, which would differ in a regrade.
  return lines
    .slice(0, -1)
    .join('\n')
    .replace(/^\n+|\n+$/g, '');
}
