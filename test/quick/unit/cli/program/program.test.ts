import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import {
  buildProgram,
  type CommandName,
  commandLine,
  commandWords,
  type OptionsOf,
} from '../../../../../src/cli/program/program.ts';
import { loadLessons } from '../../../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';

async function typed(line: string): Promise<[string, object] | undefined> {
  let called: [string, object] | undefined;
  const program = buildProgram(async (command, options) => {
    called = [command, options];
  });
  await program.parseAsync(line.split(' '), { from: 'user' });
  return called;
}

/** What's typed, and the command and options that it stands for. */
type Example = { [Name in CommandName]: [string, Name, OptionsOf<Name>] }[CommandName];

test.each<Example>([
  ['list', 'list', {}],
  ['list --json', 'list', { json: true }],
  ['start session-3', 'start', { session: 'session-3', book: true }],
  [
    'start s1 --lang ts,py --runtime process',
    'start',
    { session: 's1', lang: 'ts,py', runtime: 'process', book: true },
  ],
  [
    'start 1 --dir there --yes --fresh --json --no-book',
    'start',
    { session: '1', dir: 'there', yes: true, fresh: true, json: true, book: false },
  ],
  ['verify', 'verify', { check: [] }],
  ['test', 'verify', { check: [] }],
  ['run 2', 'verify', { session: '2', check: [] }],
  ['check one two', 'verify', { session: 'one', check: ['two'] }],
  ['next --yes', 'next', { yes: true }],
  ['list 3', 'list', { session: '3' }],
  ['verify 2 --only one two --all', 'verify', { check: [], session: '2', only: ['one', 'two'], all: true }],
  [
    'verify --reporter junit --output report.xml',
    'verify',
    { check: [], reporter: 'junit', output: 'report.xml' },
  ],
  ['verify --solution --lang py', 'verify', { check: [], solution: true, lang: 'py' }],
  ['verify --watch --lang py', 'verify', { check: [], watch: true, lang: 'py' }],
  ['verify --seed 7 --repeat 100', 'verify', { check: [], seed: 7, repeat: 100 }],
  ['simulate 8 --seed 7 --seeds 20', 'simulate', { session: '8', seed: 7, seeds: 20 }],
  ['simulate --solution --json', 'simulate', { solution: true, json: true }],
  ['status --json', 'status', { json: true }],
  ['logs', 'logs', {}],
  ['logs node1 -f', 'logs', { node: 'node1', follow: true }],
  [
    'call node1 GET /health --json',
    'call',
    { node: 'node1', method: 'GET', path: '/health', items: [], json: true },
  ],
  [
    'call node1 POST /send -d {"a":1}',
    'call',
    { node: 'node1', method: 'POST', path: '/send', items: [], data: '{"a":1}' },
  ],
  ['chat --user alice --room general', 'chat', { user: 'alice', room: 'general' }],
  [
    'chat --user alice --room general --node chat2 --json',
    'chat',
    { user: 'alice', room: 'general', node: 'chat2', json: true },
  ],
  ['chaos heal', 'chaos', { fault: 'heal', args: [] }],
  [
    'chaos partition node1 node2,node3 --for 5s',
    'chaos',
    { fault: 'partition', args: ['node1', 'node2,node3'], for: '5s' },
  ],
  ['chaos restart node1 --wipe', 'chaos', { fault: 'restart', args: ['node1'], wipe: true }],
  ['chaos kill-leader --predict', 'chaos', { fault: 'kill-leader', args: [], predict: true }],
  ['chaos random --seed 3', 'chaos', { fault: 'random', args: [], seed: 3 }],
  [
    'chaos restart node1 --set A=1 --set B=2',
    'chaos',
    { fault: 'restart', args: ['node1'], set: ['A=1', 'B=2'] },
  ],
  ['book --no-open --until-stop', 'book', { open: false, untilStop: true }],
  ['stop --all', 'stop', { all: true }],
  ['doctor --json', 'doctor', { json: true }],
  ['hint', 'hint', {}],
  ['hint same-id', 'hint', { check: 'same-id' }],
  [
    'solution 2 --diff --lang ts --out there',
    'solution',
    { session: '2', diff: true, lang: 'ts', out: 'there' },
  ],
  ['reset 1 --yes', 'reset', { session: '1', yes: true }],
  ['completion zsh', 'completion', { shell: 'zsh' }],
])('dsc %s', async (line, command, options) => {
  expect(await typed(line)).toEqual([command, options]);
  expect(await typed(commandWords(command, options).join(' '))).toEqual([command, options]);
});

test("a command line leaves out an option that isn't declared", () => {
  // @ts-expect-error There's no --tail.
  expect(commandLine('logs', { node: 'node1', tail: 5 })).toBe('dsc logs node1');
});

test('options conflict only with options that exist', () => {
  for (const command of buildProgram(async () => {}).commands) {
    const names = command.options.map((option) => option.attributeName());
    const conflicts: string[] = command.options.flatMap((option) => Reflect.get(option, 'conflictsWith'));
    expect(names, command.name()).toEqual(expect.arrayContaining(conflicts));
  }
});

test('the commands that lessons run after a pass can be typed', async () => {
  const tries = (await loadLessons()).flatMap(({ useIt, breakIt }) => [useIt, breakIt]);
  for (const command of tries.flatMap(({ commands }) => commands)) {
    expect(await typed(command.replace(/^dsc /, '')), command).toBeDefined();
  }
});

test.each([
  ['strat 1', 'commander.unknownCommand', 'strat'],
  ['verify --al', 'commander.unknownOption', 'Did you mean --all?'],
  ['chaos', 'commander.missingArgument', 'fault'],
  ['list 1 now', 'commander.excessArguments', ''],
  ['start 1 --runtime podman', 'commander.invalidArgument', 'docker, process'],
  ['verify --watch --solution', 'commander.conflictingOption', '--solution'],
  ['verify --seed soon', 'commander.invalidArgument', 'whole number'],
])('dsc %s is refused', async (line, code, message) => {
  await expect(typed(line)).rejects.toMatchObject({ code, message: expect.stringContaining(message) });
});

test('every command has a description and an example', () => {
  const program = buildProgram(async () => {});
  for (const command of program.commands) {
    let help = '';
    command.configureOutput({
      writeOut: (text) => {
        help += text;
      },
    });
    command.outputHelp();
    expect(command.description(), command.name()).not.toBe('');
    expect(help).toContain(`Example:\n  dsc ${command.name()}`);
  }
});

test("every command has its file, whose function takes that command's options", async () => {
  for (const command of buildProgram(async () => {}).commands) {
    const code = await readFile(packagePath('src/cli/commands', `${command.name()}.ts`), 'utf8');
    expect(code).toMatch(new RegExp(`export async function run\\(\\s*[^)]*: OptionsOf<'${command.name()}'>`));
  }
});
