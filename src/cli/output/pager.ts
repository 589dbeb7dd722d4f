import type { Context } from '../context.ts';
import { runInForeground } from '../program/interruption.ts';

/** Prints a text. If it's too long for the terminal, opens it in `$PAGER` or `less`. */
export async function printInPages(text: string, context: Context): Promise<void> {
  const { env, stdout, isTTY } = context;
  const fits = text.split('\n').length < ((stdout as NodeJS.WriteStream).rows ?? Infinity);
  if (!isTTY || fits || env.PAGER === '' || !(await showInPager(text, env))) context.print(text);
}

/** @returns false if the program is missing, which each shell reports in its own way, or fails */
async function showInPager(text: string, env: NodeJS.ProcessEnv): Promise<boolean> {
  const { execa } = await import('execa');
  const options = {
    shell: Boolean(env.PAGER),
    input: `${text}\n`,
    stdout: 'inherit',
    stderr: 'inherit',
    // The text is UTF-8, even if the locale isn't.
    env: { LESSCHARSET: 'utf-8', ...env },
    reject: false,
  } as const;
  // In a pager, Ctrl-C only cancels a search.
  const { failed, signal } = await runInForeground(async () =>
    execa(env.PAGER || 'less', env.PAGER ? [] : ['-R'], options),
  );
  return !failed || signal !== undefined;
}
