import { execa } from 'execa';
import { packagePath } from '../../src/machine/package-root.ts';
import { type Failure, TERMINAL, writeReport } from './failure.ts';
import { RecordedTerminal } from './recorded-terminal.ts';

/** A node's line in `dsc top`. The first group is its number. */
const LEADER = /^.(\d) . node\d +running +leader/m;

/**
 * Records the README's terminal, and updates its report.
 * @param workspace its nodes are running, with the failure's bug
 * @param folder for temporary files
 */
export async function recordReadme({ command }: Failure, workspace: string, folder: string): Promise<void> {
  const terminal = new RecordedTerminal(folder);
  const { HOME, XDG_CACHE_HOME, PATH } = process.env;
  try {
    await terminal.open(workspace, { HOME, XDG_CACHE_HOME, PATH, npm_config_update_notifier: 'false' });
    await terminal.type('# Three nodes run your Raft. What if you kill their leader?');
    terminal.startOver();
    await terminal.type('npx dsc top');
    const [, leader] = await terminal.waitFor(LEADER);
    await terminal.watch(1_500);
    for (let node = 1; node < Number(leader); node++) await terminal.press('Down');
    await terminal.watch(1_000);
    await terminal.press('k');
    await terminal.waitFor(/dead/);
    await terminal.waitFor(LEADER);
    await terminal.watch(3_000);
    // The README says that the nodes survive. With their bug, that depends on the random timeouts.
    if (await hasBrokenRule(workspace))
      throw new Error('The nodes broke a rule before dsc verify ran. Run this again.');
    await terminal.press('q');
    await terminal.waitForPrompt();

    await terminal.type('# They elect a new one. So is your code correct?');
    await terminal.type(command);
    await terminal.waitForPrompt();
    const text = await terminal.text();
    const report = reportIn(text);
    await terminal.watch(500);
    await terminal.scrollUp(text.slice(text.indexOf(report)).split('\n').length - TERMINAL.rows);
    await terminal.save(packagePath('docs', 'terminal.svg'));
    await writeReport(report);
  } finally {
    await terminal.close();
  }
}

/** Whether the nodes break a rule, or `dsc top` has seen them do so. */
async function hasBrokenRule(workspace: string): Promise<boolean> {
  const status = [packagePath('bin', 'dsc.js'), 'status', '--json'];
  const { stdout } = await execa(process.execPath, status, { cwd: workspace });
  return JSON.parse(stdout).violations.length > 0;
}

/** The report in what `dsc verify` printed: from the failure's title to the next prompt. */
function reportIn(output: string): string {
  const text = output.trimEnd();
  return text.slice(text.lastIndexOf('\n✖') + 1, text.lastIndexOf('\n'));
}
