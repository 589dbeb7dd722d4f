import { once } from 'node:events';
import type { Writable } from 'node:stream';
import type { ChalkInstance } from 'chalk';
import { ExitCode } from '../../machine/user-error.ts';
import { findStack, findTarget, requireStack } from '../../session/session-target.ts';
import { parseTrace, traceWords } from '../../systems/trace-line.ts';
import type { Context } from '../context.ts';
import type { OptionsOf } from '../program/program.ts';
import { clock } from '../top/frame.ts';

/** `dsc logs`: shows the nodes' output, with each node's name in front. Trace lines become sentences. */
export async function run(options: OptionsOf<'logs'>, context: Context): Promise<ExitCode> {
  // After a reboot, nothing is running, but the output is still there.
  const stack = (await findStack(await findTarget(context.cwd))) ?? (await requireStack(context.cwd)).stack;
  const nodes = options.node === undefined ? stack.services : [options.node];
  for (const node of nodes) stack.url(node);
  const width = Math.max(...nodes.map((node) => node.length));
  const show = async (node: string, index: number) => {
    const name = nameColor(context.paint, index)(node.padEnd(width));
    const following = options.follow ? { follow: true, signal: context.signal } : {};
    for await (const { text, afterGap } of stack.logs(node, following)) {
      if (afterGap) context.print(`${name} | ${context.paint.dim('... some output was left out ...')}`);
      context.print(`${name} | ${readable(text)}`);
      if ((context.stdout as Writable).writableNeedDrain) await once(context.stdout, 'drain');
    }
  };
  if (options.follow) await Promise.all(nodes.map(show));
  else for (const [index, node] of nodes.entries()) await show(node, index);
  return ExitCode.ok;
}

/** A trace line as a sentence, and anything else unchanged. */
function readable(text: string): string {
  const trace = parseTrace(text);
  return trace ? `${clock(trace.ts)} ${traceWords(trace)}` : text;
}

function nameColor(paint: ChalkInstance, index: number): ChalkInstance {
  const colors = [paint.cyan, paint.magenta, paint.green, paint.yellow, paint.blue];
  return colors[index % colors.length]!;
}
