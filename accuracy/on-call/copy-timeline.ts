/** What a learner can do without understanding anything: turn each line of last night's timeline into a step. */

/** Shorter gaps pass by themselves after a step, ms. */
const STEP_MS = 120;

/** @returns a scenario */
export function copyTimeline(timeline: string): string {
  const steps: string[] = [];
  let lastAt = 0;
  for (const line of timeline.split('\n').filter(Boolean)) {
    const [, minutes, seconds, who = '', text = ''] = /^(\d+):([\d.]+) (\S+) +(.*)$/.exec(line) ?? [];
    const at = (Number(minutes) * 60 + Number(seconds)) * 1000;
    const step = stepFor(who, text);
    if (!step || (step === 'heal' && steps.at(-1) === step)) continue;
    if (steps.length > 0 && at - lastAt > 2 * STEP_MS)
      steps.push(`wait ${Math.round(at - lastAt - STEP_MS)}ms`);
    // Nodes that went down together restart together.
    const isTogether = at === lastAt && step.startsWith('restart') && steps.at(-1)?.startsWith('restart');
    steps.push(isTogether ? `${steps.pop()} ${who}` : step);
    lastAt = at;
  }
  return steps.join('\n');
}

function stepFor(who: string, text: string): string | undefined {
  const peers = / (?:from|to) (.+)$/.exec(text)?.[1]?.split(' and ') ?? [];
  const roundTripMs = /^needs (\d+) ms/.exec(text)?.[1];
  if (who === 'client') return text.startsWith('gets') ? undefined : text.replace(/^call .*/, '$& &');
  if (text === 'is down') return `restart ${who}`;
  if (text === 'hangs' || text === 'has gone silent') return `pause ${who}`;
  if (text.startsWith('gets no reply')) return peers.length > 1 ? `isolate ${who}` : `cut ${peers[0]} ${who}`;
  if (roundTripMs) return `delay ${Number(roundTripMs) / 2}ms ${peers.length > 1 ? '' : peers[0]}`;
  return text.startsWith('gets replies') ? 'heal' : undefined;
}
