import { readFile } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, onTestFinished } from 'vitest';
import { readExample } from '../../src/book/directives/example.ts';
import { mask } from '../../src/book/directives/transcript.ts';
import { packagePath } from '../../src/machine/package-root.ts';

/** Runs a line in a Unix shell, and returns what it has printed to stdout. */
export type Shell = (command: string) => Promise<string>;

/** What differs from run to run in the examples, besides what `mask` covers. */
const VARIES = /(?<="version":)\d+|(?<="servedBy":")node\d|worker\d/g;

/** By the time of the broker's response, a new task can be waiting, running, or done. */
const PROGRESS = /"status":"(pending|processing|completed)".*/;

const comparable = (output: string) => mask(output).replace(PROGRESS, '').replace(VARIES, '<any>');

/**
 * Runs the commands in an example's README, and compares what they print. Only a command that follows an
 * instruction to wait is ever repeated.
 * @param options.first a line to run before each command
 * @param options.afterStart called once `docker compose up` has ended
 */
export async function playExample(
  name: string,
  { first = '', afterStart }: { first?: string; afterStart?: (shell: Shell) => Promise<void> } = {},
): Promise<void> {
  const run = (command: string) =>
    execa('bash', ['-c', `${first}\n${command}`], { cwd: packagePath('examples', name), stdin: 'ignore' });
  const shell: Shell = async (command) => (await run(command)).stdout;
  onTestFinished(async () => {
    await shell('docker compose down --volumes --timeout 0');
  });
  const steps = (await readExample(name)).matchAll(
    /^(?<wait>\(Wait.*\n)?\$ (?<command>.*)(?<output>(\n[^$(].*)*)/gm,
  );
  for (const { groups: { wait, command = '', output = '' } = {} } of steps) {
    const printed = async () => comparable(await shell(command));
    const expected = comparable(output.trim());
    if (wait) await expect.poll(printed, { timeout: 60_000, interval: 500 }).toBe(expected);
    else if (expected) expect(await printed(), command).toBe(expected);
    else await shell(command);
    if (command.startsWith('docker compose up')) await afterStart?.(shell);
  }
}

/** The line with which an example's README switches to Python. */
export async function pythonLine(name: string): Promise<string> {
  const readme = await readFile(packagePath('examples', name, 'README.md'), 'utf8');
  return /^export .*/m.exec(readme)![0];
}

/** Restarts the store's leader until it's node1. */
export async function electNode1(shell: Shell): Promise<void> {
  const leader = async () => {
    const named = await shell('curl localhost:8081/health localhost:8082/health localhost:8083/health');
    const [one, ...others] = [...named.matchAll(/"leader":"?(\w+)/g)].map(([, name]) => name);
    if (one === 'null' || others.some((other) => other !== one)) return undefined;
    if (one !== 'node1') await shell(`docker compose restart --timeout 0 ${one}`);
    return one;
  };
  await expect.poll(leader, { timeout: 120_000, interval: 200 }).toBe('node1');
}
