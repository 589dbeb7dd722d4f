import type { Election, ElectionWatch } from '../../session/faults/election.ts';
import type { Context } from '../context.ts';
import { ProgressLine } from '../output/progress.ts';
import { seconds } from '../output/rows.ts';
import type { OptionsOf } from '../program/program.ts';

/** `did` comes before the election, and `advice` after it. `lastsMs` is the time until the fault is undone. */
type Report = OptionsOf<'chaos'> & { did: string; advice: string[]; lastsMs: number | undefined };

/** Says what a fault did, and how the election went. After Ctrl-C, it reports what it has seen so far. */
export async function reportElection(
  watch: ElectionWatch,
  report: Report,
  context: Context,
): Promise<Election> {
  const { fault, json, did, advice, lastsMs } = report;
  const { signal } = context;
  if (!json) context.say(did);
  const progress = await ProgressLine.create(context, json || !context.isTTY);
  progress.step('waiting for a new leader');
  const election = await watch.finish(signal, lastsMs).finally(() => progress.stop());
  if (json) context.print(JSON.stringify({ fault, did: [did, ...advice].join(' '), election }));
  else {
    context.print(...changeLines(election));
    context.say(resultWords(election), ...advice);
  }
  return election;
}

/** A line for each change of a role, with its time after the fault. */
function changeLines({ changes, result }: Election): string[] {
  const winner = result.kind === 'elected' ? result.leader.node : undefined;
  return changes.map(({ afterMs, node, term, kind }) => {
    const words = {
      'starts-election': `starts an election for term ${term}`,
      leads: `is the leader in term ${term}`,
      follows: `follows ${winner}`,
      'steps-down': 'steps down',
    };
    return `  ${seconds(afterMs)}  ${node} ${words[kind]}`;
  });
}

/** How the election ended, in a sentence or two. */
function resultWords({ result }: Election): string {
  switch (result.kind) {
    case 'elected':
      return `The cluster had no working leader for ${seconds(result.afterMs)}.`;
    case 'no-majority': {
      const { majority, running } = result;
      const why = running < majority ? runningWords(running) : 'too few can reach each other';
      return `No node took over. An election needs ${majority} nodes, but ${why}.`;
    }
    case 'not-watched':
      return `The others' election timeouts are ${seconds(result.electionMinMs)} or more, so dsc doesn't wait for a new leader.`;
    case 'no-leader':
      return `No node took over within ${seconds(result.watchedMs)}. To keep watching, run dsc top.`;
  }
}

function runningWords(count: number): string {
  if (count === 0) return 'none is running';
  return count === 1 ? 'only 1 is running' : `only ${count} are running`;
}
