/**
 * Runs the matrix (testing/pieces.ts), and ends with a line `N passed, N failed`, which counts pieces.
 *   npm run test:matrix -- [start of a name...] [--rig]
 *   npm run test:matrix -- --changed-since <commit> [--rig]
 *   npm run test:matrix -- --list [--json] [--changed-since <commit> | --nightly]
 * It skips the pieces that have already passed with the same code, so you can interrupt it and run it again.
 * `--changed-since` runs those that a change touches, within CI's budget. `--rig` runs the Docker tests in test/rig.
 */
import { createHash } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import * as v from 'valibot';
import { renderTable } from '../src/cli/output/table.ts';
import { atomicWrite } from '../src/machine/files/atomic-write.ts';
import { readCache } from '../src/machine/files/json-file.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { ExitCode } from '../src/machine/user-error.ts';
import { BUDGET_MINUTES, minutesOf, nightly, PIECES, type Piece, touchedBy } from './testing/pieces.ts';

/** For each piece, the version of the code with which it last passed. */
const PASSED_FILE = packagePath('dist', 'matrix.json');

const { values: args, positionals: names } = parseArgs({
  options: {
    'changed-since': { type: 'string' },
    rig: { type: 'boolean', default: false },
    list: { type: 'boolean', default: false },
    nightly: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});
const git = execa({ cwd: packagePath() });
const version = await codeVersion();
const passedWith = (await readCache(PASSED_FILE, v.record(v.string(), v.string()))) ?? {};
const hasPassed = ({ name }: Piece) => passedWith[name] === version;

const since = args['changed-since'];
const all = args.nightly ? nightly(new Date()) : PIECES;
if (args.list) list(since === undefined ? all : await allTouchedSince(since));
else if (since !== undefined) await runTouched(since);
else await runAll(names.length > 0 ? [...new Set(names.flatMap(piecesNamed))] : all);

function list(pieces: readonly Piece[]): void {
  const rows = pieces.map((piece) => [piece.name, `${piece.minutes} min`, hasPassed(piece) ? 'passed' : '']);
  console.log(args.json ? JSON.stringify(pieces.map(({ name }) => name)) : renderTable(rows).join('\n'));
}

/** @returns undefined if git doesn't know that commit */
async function changedSince(commit: string): Promise<string[] | undefined> {
  const diff = await git({ reject: false, lines: true })`git diff --name-only --no-renames ${commit} --`;
  return diff.failed ? undefined : [...diff.stdout, ...(await untrackedFiles())];
}

/** Without a budget. If the change is unknown, it could have touched any piece. */
async function allTouchedSince(commit: string): Promise<readonly Piece[]> {
  const changed = await changedSince(commit);
  if (!changed) return PIECES;
  const { chosen, overBudget } = touchedBy(changed);
  return [...chosen, ...overBudget];
}

async function runTouched(commit: string): Promise<void> {
  const changed = await changedSince(commit);
  if (!changed)
    return runAll([], `git can't tell what has changed since ${commit}, so no piece counts as touched`);
  const { chosen, overBudget } = touchedBy(changed);
  const left = overBudget.map(({ name }) => name).join(' ');
  const why = `for lack of time (${BUDGET_MINUTES} minutes), although the change touches them`;
  await runAll(chosen, left && `${why}: npm run test:matrix -- ${left}`);
}

/** @param note more about what isn't run */
async function runAll(pieces: readonly Piece[], note = ''): Promise<void> {
  const failed: Piece[] = [];
  for (const [index, piece] of pieces.entries()) {
    const title = `Piece ${index + 1} of ${pieces.length}, ${piece.name}`;
    console.log(`\n${title}: ${hasPassed(piece) ? 'has already passed' : `about ${piece.minutes} min`}`);
    if (hasPassed(piece)) continue;
    const began = performance.now();
    if (await passes(piece)) await rememberPass(piece);
    else failed.push(piece);
    const minutes = ((performance.now() - began) / 60_000).toFixed(1);
    console.log(`${title}: ${hasPassed(piece) ? 'passed' : 'failed'} in ${minutes} min`);
  }
  console.log();
  for (const { name } of failed) console.log(`FAILED npm run test:matrix -- ${name}`);
  const left = PIECES.filter((piece) => !hasPassed(piece) && !failed.includes(piece));
  const amount = `${left.length} of the matrix's ${PIECES.length} pieces, about ${Math.round(minutesOf(left))} minutes`;
  if (left.length > 0) console.log(`NOT RUN ${amount}: ${left.map(({ name }) => name).join(' ')}`);
  if (note) console.log(`NOT RUN ${note}`);
  console.log(`${pieces.length - failed.length} passed, ${failed.length} failed`);
  process.exitCode = failed.length > 0 ? 1 : 0;
}

async function passes({ name, command }: Piece): Promise<boolean> {
  const npmRun = ['npm', 'run', '--silent'];
  const inRig = args.rig && name.startsWith('docker/') ? [...npmRun, 'rig', '--'] : [];
  const [program = '', ...words] = [...inRig, ...npmRun, ...command];
  // A piece hasn't passed if this machine can't run all of it.
  const env = { DSC_REQUIRE_ALL: '1', DSC_REPEATS: 'all' };
  const { failed } = await execa(program, words, {
    cwd: packagePath(),
    env,
    stdio: 'inherit',
    reject: false,
  });
  return !failed;
}

async function rememberPass({ name }: Piece): Promise<void> {
  passedWith[name] = version;
  await mkdir(dirname(PASSED_FILE), { recursive: true });
  await atomicWrite(PASSED_FILE, `${JSON.stringify(passedWith, null, 2)}\n`);
}

/** A whole name means one piece, such as `mutants-1` without `mutants-10`. If nothing matches, this process exits. */
function piecesNamed(start: string): Piece[] {
  const exact = PIECES.filter(({ name }) => name === start);
  const found = exact.length > 0 ? exact : PIECES.filter(({ name }) => name.startsWith(start));
  if (found.length > 0) return found;
  console.error(`No piece's name starts with "${start}". To see them all: npm run test:matrix -- --list`);
  process.exit(ExitCode.usage);
}

/** A hash of the latest commit's files, and of all changes that aren't committed. */
async function codeVersion(): Promise<string> {
  const tree = await git`git rev-parse ${'HEAD^{tree}'}`;
  const edits = await git`git diff --binary HEAD`;
  const added = await git`git hash-object -- ${await untrackedFiles()}`;
  return createHash('sha256')
    .update([tree, edits, added].map(({ stdout }) => stdout).join())
    .digest('hex');
}

async function untrackedFiles(): Promise<string[]> {
  const { stdout } = await git`git ls-files -z --others --exclude-standard`;
  return stdout.split('\0').filter(Boolean);
}
