import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { commandsOn, isPortable, learnersPages } from '../../../scripts/check-commands.ts';
import { mask } from '../../../src/book/directives/transcript.ts';
import { readTranscripts } from '../../../src/book/pages/sources.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { shellWord } from '../../../src/machine/shell-word.ts';
import { dsc, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Makes PowerShell 7 pass arguments to programs the way Windows PowerShell 5.1 does. */
const LIKE_5_1 = "$PSNativeCommandArgumentPassing = 'Legacy'";

/** Older versions of npm's npx.ps1 pass on what PowerShell has made of the arguments, rather than their text. */
const THROUGH_A_SCRIPT = 'function npx { & ./bin/npx $args }';

const PWSH = ['pwsh', '-NoProfile', '-NonInteractive', '-File'];

/** How to run a script in each shell, and the lines that it starts with. */
const SHELLS = {
  'PowerShell 7': { run: PWSH, first: [] },
  'PowerShell like 5.1': { run: PWSH, first: [LIKE_5_1] },
  'PowerShell like 5.1, through a script': { run: PWSH, first: [LIKE_5_1, THROUGH_A_SCRIPT] },
  zsh: { run: ['zsh', '-f'], first: [] },
  bash: { run: ['bash'], first: ['shopt -s failglob'] },
};

/** Fakes for the programs in the commands, which print their arguments. */
const PROGRAMS = ['npx', 'npm', 'node', 'git', 'docker'];

/** @returns for each command, the program and the arguments that it got */
async function argumentsIn(shell: keyof typeof SHELLS, commands: readonly string[]): Promise<string[][]> {
  const folder = await temporaryFolder();
  const bin = join(folder, 'bin');
  await mkdir(bin);
  await writeFile(join(bin, 'print'), `#!/bin/sh\nprintf "%s\\t" "\${0##*/}" "$@"; echo\n`, {
    mode: 0o755,
  });
  for (const program of PROGRAMS) await symlink('print', join(bin, program));
  const { run, first } = SHELLS[shell];
  await writeFile(join(folder, 'commands.ps1'), [...first, ...commands].join('\n'));
  const env = { PATH: bin + delimiter + process.env.PATH };
  const { stdout, stderr } = await execa(run[0]!, [...run.slice(1), 'commands.ps1'], { cwd: folder, env });
  expect(stderr).toBe('');
  return stdout.split('\n').map((line) => line.split('\t').slice(0, -1));
}

async function commandsIn(pages: readonly string[]): Promise<string[]> {
  const texts = await Promise.all(pages.map((page) => readFile(packagePath(page), 'utf8')));
  const commands = texts.flatMap(commandsOn).map(({ text }) => text.replace(/<[a-z ]+>/g, 'something'));
  return [...new Set(commands)].filter((command) => !command.startsWith('cd '));
}

test.each(Object.keys(SHELLS) as (keyof typeof SHELLS)[])(
  '%s reads the commands of the README and the book as they were meant',
  async (shell) => {
    const readme = await commandsIn(['README.md']);
    const commands = [...readme, ...(await commandsIn(learnersPages())).filter(isPortable)];
    expect(readme).toContain('npm run setup');
    expect(commands.length).toBeGreaterThan(250);
    const meant = commands.map((command) =>
      command.match(/(?:"[^"]*"|\S)+/g)!.map((word) => word.replaceAll('"', '')),
    );
    expect(await argumentsIn(shell, commands)).toEqual(meant);
  },
);

test('PowerShell like 5.1 removes the quotes from JSON, so it would notice such a command', async () => {
  expect(await argumentsIn('PowerShell like 5.1', [`npx -d '{"to":"node2"}'`])).toEqual([
    ['npx', '-d', '{to:node2}'],
  ]);
});

test('PowerShell reads every Windows path as one word', async () => {
  const paths = [
    'C:\\Users\\Jörg\\dsc-course',
    'my course',
    "C:\\Users\\O'Neil",
    'a,b',
    '@a',
    'a&b (2)',
    '-a.b',
    '$HOME',
    "it's `$5’",
    '%a%',
    'a;b',
    '#1',
    '{x}',
  ];
  const commands = paths.map((path) => `npx ${shellWord(path, 'win32')}`);
  expect(await argumentsIn('PowerShell like 5.1', commands)).toEqual(paths.map((path) => ['npx', path]));
});

test("in PowerShell like 5.1, with npm's own npx.ps1, chapter 2's requests get the responses that the book shows", async () => {
  const folder = await temporaryFolder();
  const workspace = join(folder, 'course');
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  await dsc(['start', '1', '--solution', '--runtime', 'process', '--dir', workspace, '--yes'], folder);

  // On Windows, npx.ps1 is next to node_modules/npm.
  const { stdout: npx } = await execa('sh', ['-c', 'readlink -f "$(command -v npx)"']);
  await mkdir(join(folder, 'node_modules'));
  await symlink(dirname(dirname(npx)), join(folder, 'node_modules', 'npm'));
  await writeFile(join(folder, 'npx.ps1'), await readFile(join(dirname(npx), 'npx.ps1')));

  const transcripts = await readTranscripts();
  const recorded = ['same-pizza', 'bad-messages'].flatMap((name) => transcripts.get(name)!.commands);
  const script = [
    LIKE_5_1,
    `Set-Alias npx ${join(folder, 'npx.ps1')}`,
    ...recorded.map(({ command }) => command),
  ];
  await writeFile(join(folder, 'chapter.ps1'), script.join('\n'));
  const { stdout } = await execa(PWSH[0]!, [...PWSH.slice(1), join(folder, 'chapter.ps1')], {
    cwd: workspace,
    env: TEST_ENVIRONMENT,
    stdin: 'ignore',
  });
  // The first line of each output is the status, on stderr.
  const bodies = recorded.flatMap(({ output }) => output.split('\n').slice(1));
  expect(mask(stdout)).toBe(mask(bodies.join('\n')));
});
