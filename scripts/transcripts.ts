/**
 * Runs the commands in `book/transcripts/`, each file in a new cluster with the complete solution, as local processes.
 *   node scripts/transcripts.ts [--check] [--lang ts|py] [--every n] [name...]
 * Updates outputs that have changed. With `--check`, a changed output is an error. Ignores durations, times, ids, and ports.
 * `--every 3` takes a third of them (accuracy/shard.ts says which).
 */

import { chmod, mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { sideBySide } from '../accuracy/batch.ts';
import { shareOf } from '../accuracy/shard.ts';
import { fileOf, mask, type Transcript, writeTranscript } from '../src/book/directives/transcript.ts';
import { readTranscripts } from '../src/book/pages/sources.ts';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { parseLanguages } from '../src/course/lessons/languages.ts';
import { availableSessions, loadLesson } from '../src/course/lessons/sessions.ts';
import { portVariable } from '../src/course/workspace/compose-folder.ts';
import { scaffold } from '../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../src/course/workspace/workspace.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { IF_OLD_DATA } from '../src/stack/stack.ts';

/** The time limit for a command, ms. No command in the book takes this long. */
const COMMAND_WITHIN_MS = 60_000;

const ADVICE_ON_DATA = IF_OLD_DATA.replace('dsc start', 'npx dsc start');

const { values: args, positionals } = parseArgs({
  options: {
    check: { type: 'boolean', default: false },
    lang: { type: 'string', default: 'ts' },
    every: { type: 'string', default: '1' },
  },
  allowPositionals: true,
});
const languages = parseLanguages(args.lang);
const available = await availableSessions();
// Skips sessions that aren't finished yet.
const all = [...(await readTranscripts()).values()].filter(({ session }) => available.includes(session));
const named = all.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
const chosen = shareOf(named, Number(args.every));
let stale = 0;
let broken = 0;
await sideBySide(chosen, renew);
console.log(
  `${chosen.length} transcripts run, ${stale} ${args.check ? 'differ' : 'updated'}, ${broken} broken`,
);
process.exitCode = broken > 0 || (args.check && stale > 0) ? 1 : 0;

async function renew(transcript: Transcript): Promise<void> {
  const outputs = await runTranscript(transcript).catch((error: Error) => {
    broken++;
    console.error(`${fileOf(transcript.name)}: ${error.message}\n`);
  });
  if (!outputs) return;
  const changed = transcript.commands.flatMap((recorded, index) => {
    const output = outputs[index]!;
    return recorded.shown && mask(output) !== mask(recorded.output) ? { recorded, output } : [];
  });
  if (changed.length === 0) return;
  stale++;
  for (const { recorded, output } of changed) {
    if (args.check) report(transcript, recorded.line, recorded.command, recorded.output, output);
    recorded.output = output;
  }
  if (!args.check) await writeFile(packagePath(fileOf(transcript.name)), writeTranscript(transcript));
}

function report({ name }: Transcript, line: number, command: string, book: string, now: string): void {
  console.error(
    `${fileOf(name)}:${line}: ${command}\n  the book shows:\n${book}\n  it prints (${args.lang}):\n${now}\n`,
  );
}

/** @returns what each command printed */
async function runTranscript({ name, session, start, commands }: Transcript): Promise<string[]> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), `dsc-transcript-${name}-`)));
  const workspace = join(folder, 'dsc-course');
  const ports = await defaultPorts(session);
  const anyPorts = Object.fromEntries([...ports.keys()].map((service) => [portVariable(service), '0']));
  const PATH = [await toolFolder(folder), process.env.PATH].join(delimiter);
  const env = { ...anyPorts, PATH, NO_COLOR: '1' };
  const shells: number[] = [];
  const run = (command: string, cwd: string) => {
    const shell = execa('sh', ['-c', `exec 2>&1; ${command}`], {
      cwd,
      env,
      all: true,
      reject: false,
      stdin: 'ignore',
      timeout: COMMAND_WITHIN_MS,
      // Each command gets its own process group, so that background processes can be found.
      detached: true,
    });
    if (shell.pid !== undefined) shells.push(shell.pid);
    return shell;
  };
  const must = async (command: string, cwd: string) => {
    const { exitCode, all } = await run(command, cwd);
    if (exitCode !== 0) throw new Error(`${name}: ${command} ended with ${exitCode}:\n${all}`);
  };
  try {
    await createWorkspace(workspace, languages);
    await scaffold(workspace, await loadLesson(session), languages);
    await writeSolution(workspace, session);
    // The folder's own code is our solution. With `--solution`, every output would begin with a reminder of that.
    const ownCode = start.replace(' --solution', '');
    await must(`${ownCode} --lang ${args.lang} --runtime process --dir ${workspace} --yes --no-book`, folder);
    const { stdout } = await run('dsc status --json', workspace);
    const { nodes } = JSON.parse(stdout) as { nodes: { name: string; url: string }[] };
    const real = new Map(nodes.map(({ name, url }) => [ports.get(name)!, new URL(url).port]));
    const outputs: string[] = [];
    for (const { command, shown } of commands) {
      const typed = replacePorts(command, real);
      if (!shown) await must(typed, workspace);
      const printed = shown ? (await run(typed, workspace)).all : '';
      // With `--solution`, dsc has no advice about the reader's data.
      const output = shortened(printed.replace(ownCode === start ? '' : ADVICE_ON_DATA, '').trimEnd());
      const back = new Map([...real].map(([wanted, got]) => [got, wanted]));
      outputs.push(replacePorts(output, back).replaceAll(workspace, 'dsc-course'));
    }
    return outputs;
  } finally {
    await run('dsc stop', workspace);
    for (const shell of shells) endGroup(shell);
    await rm(folder, { recursive: true, force: true });
  }
}

/** Of a hundred responses, the book shows the first and the last. */
function shortened(output: string): string {
  const lines = output.split('\n');
  return lines.length < 100 ? output : [...lines.slice(0, 2), '...', ...lines.slice(-2)].join('\n');
}

/** Kills a command's background processes, such as a client that's still listening. */
function endGroup(shell: number): void {
  try {
    process.kill(-shell, 'SIGKILL');
  } catch {
    // There were no background processes.
  }
}

function replacePorts(text: string, ports: ReadonlyMap<string, string>): string {
  return text.replace(
    /\b(localhost|127\.0\.0\.1):(\d+)/g,
    (_, host, port) => `${host}:${ports.get(port) ?? port}`,
  );
}

/** The default ports in the Compose file, by service. Transcripts show these. */
async function defaultPorts(session: number): Promise<Map<string, string>> {
  const { stack } = await loadLesson(session);
  const text = await readFile(packagePath('compose', stack, 'docker-compose.yml'), 'utf8');
  return new Map(
    [...text.matchAll(/\$\{([A-Z0-9_]+)_PORT:-(\d+)\}/g)].map(([, name, port]) => [
      name!.toLowerCase(),
      port!,
    ]),
  );
}

/** Creates a folder with a `dsc` command, for PATH, and an `npx` that doesn't take half a second to find it. */
async function toolFolder(folder: string): Promise<string> {
  const file = join(folder, 'bin', 'dsc');
  await execa('mkdir', ['-p', dirname(file)]);
  await writeFile(file, `#!/bin/sh\nexec "${process.execPath}" "${packagePath('bin', 'dsc.js')}" "$@"\n`);
  await chmod(file, 0o755);
  const npx = '#!/bin/sh\nnpm_lifecycle_event=npx npm_lifecycle_script=$1 exec "$@"\n';
  await writeFile(join(dirname(file), 'npx'), npx, { mode: 0o755 });
  return dirname(file);
}
