import { readFile } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { readExample } from '../../src/book/directives/example.ts';
import { mask } from '../../src/book/directives/transcript.ts';
import { packagePath } from '../../src/machine/package-root.ts';

/** What differs from run to run in the examples, besides what `mask` covers. */
const VARIES = /(?<="version":|term |entry )\d+|node\d|worker\d|slow-\w/g;

/** What Compose puts before each line that a node prints. */
const LOG_PREFIX = /^\w+-1 +\| /;

/** By the time of the broker's response, a new task can be waiting, running, or done. */
const PROGRESS = /"status":"(pending|processing|completed)".*/;

const POLL = { interval: 500 };

const comparable = (output: string) => mask(output).replace(PROGRESS, '').replace(VARIES, '<any>');

interface Options {
  /** A line to run before each command. */
  first?: string;
  /** What a person does outside the terminal, by the instruction that asks for it. */
  actions?: Record<string, () => Promise<void>>;
}

/**
 * Runs the commands in an example's README, and compares what they print. Only a command that follows an
 * instruction to wait is ever repeated. The nodes must print the lines that the README shows, in any order, and no JSON.
 */
export async function playExample(name: string, { first = '', actions = {} }: Options = {}): Promise<void> {
  const cwd = packagePath('examples', name);
  const run = (command: string) =>
    execa('bash', ['-c', `${first}\n${command}`], { cwd, stdin: 'ignore', reject: false });
  onTestFinished(async () => void (await run('docker compose down --volumes --timeout 0')));
  const steps = (await readExample(name)).split(/\n(?=[$(])/).map((step) => step.split('\n'));
  expect(steps.flat()).toEqual(expect.arrayContaining(Object.keys(actions)));
  const logged: string[] = [];
  const missingLogs = async () => {
    const { stdout } = await run('docker compose logs --no-log-prefix');
    expect(stdout).not.toContain('{"ts"');
    return without(logged, stdout.split('\n').map(comparable));
  };
  for (const [index, [step = '', ...lines]] of steps.entries()) {
    const command = step.slice('$ '.length).replace('compose up', 'compose up --detach');
    const printed = async () => comparable((await run(command)).stdout.replace(/^\n/gm, ''));
    const expected = comparable(lines.filter((line) => !LOG_PREFIX.test(line)).join('\n'));
    if (step.startsWith('(')) await actions[step]?.();
    else if (steps[index - 1]?.[0]?.startsWith('(Wait')) await expect.poll(printed, POLL).toBe(expected);
    else if (expected) expect(await printed(), command).toBe(expected);
    else expect((await run(command)).message, command).toBeUndefined();
    const logs = lines.filter((line) => LOG_PREFIX.test(line));
    logged.push(...logs.map((line) => comparable(line.replace(LOG_PREFIX, ''))));
    if (logs.length > 0) await expect.poll(missingLogs, POLL).toEqual([]);
  }
}

/** Removes each of `others` once. */
function without(lines: readonly string[], others: readonly string[]): readonly string[] {
  return others.reduce(
    (left, other) => (left.includes(other) ? left.toSpliced(left.indexOf(other), 1) : left),
    lines,
  );
}

/** The line with which an example's README switches to Python. */
export async function pythonLine(name: string): Promise<string> {
  const readme = await readFile(packagePath('examples', name, 'README.md'), 'utf8');
  return /^export .*/m.exec(readme)![0];
}
