/** Turns a run into what monitoring would have kept of it. That has the effects of the faults, but not the faults. */

import type { Incident } from '../course/incidents/incident.ts';
import { roleChanges } from '../observe/model/known-nodes.ts';
import type { Recording } from '../simulator/index.ts';
import type { JobResult } from '../verify/pool/jobs.ts';
import type { PlayedStep } from '../verify/scenario/scenario-plan.ts';

/** A link is slow if a message takes longer than this, ms. */
const SLOW_MS = 50;

/** After this long without a message, nothing is known about a link anymore, ms. */
const FORGET_AFTER_MS = 1_500;

/** The same news about a node's links shares a line if it comes within this many ms. */
const TOGETHER_MS = 200;

interface Event {
  /** Epoch ms. */
  at: number;
  who: string;
  text: string;
}

/** The episode that a line of `nightScenario` belongs to, from 0. The wait after an episode is part of it. */
export function episodeOf(line: number, { lastNight }: Incident): number {
  const episodes = lastNight.flatMap((steps, index) => Array<number>(steps.length + 1).fill(index));
  return episodes[line - 1] ?? 0;
}

/**
 * A text with an event in each line: its time, who it's about, and what happened. Empty lines separate the episodes.
 * @param run of `nightScenario`
 * @throws Error unless the run has harmed a client
 */
export function timelineOf({ played = [], recording, outcome }: JobResult, incident: Incident): string {
  if (!recording || outcome.kind !== 'broken')
    throw new Error(`last night's run is ${JSON.stringify(outcome)}`);
  const began = played[0]!.at;
  const atFirst = Object.entries(played[0]!.nodes).map(([who, text]) => ({
    at: began,
    who,
    text: `is ${text}`,
  }));
  const monitored = withPowerCuts([...ofNodes(recording), ...ofLinks(recording)], played);
  const events = [...atFirst, ...ofClients(played), ...monitored]
    .filter(({ at }) => at >= began)
    .sort((one, other) => one.at - other.at);
  const lineAt = (time: number) => played.findLast(({ at, line }) => line > 0 && at <= time)?.line ?? 1;
  const episodes = Map.groupBy(events, ({ at }) => episodeOf(lineAt(at), incident));
  const lineOf = ({ at, who, text }: Event) =>
    `${new Date(at).toISOString().slice(14, 22)} ${who.padEnd(7)} ${text}\n`;
  return [...episodes.values()].map((episode) => episode.map(lineOf).join('')).join('\n');
}

/** The monitor loses power along with the nodes, so it misses what happens to them. */
function withPowerCuts(events: readonly Event[], played: readonly PlayedStep[]): Event[] {
  const cuts = played.filter(({ text }) => text === 'power-cut');
  const isMissed = ({ at }: Event) => cuts.includes(played.findLast((step) => step.at <= at)!);
  const starts = cuts.map(({ at }) => ({ at, who: 'monitor', text: 'starts up after an unclean shutdown' }));
  return [...events.filter((event) => !isMissed(event)), ...starts];
}

function ofClients(played: readonly PlayedStep[]): Event[] {
  return played.flatMap(({ at, endedAt, text, result, isByClient, screens }, index) => {
    const events: Event[] = isByClient ? [{ at, who: 'client', text }] : [];
    const next = played[index + 1]?.at ?? (endedAt ?? at) + 1;
    if (endedAt)
      events.push({
        at: endedAt,
        who: 'client',
        text: `gets ${result}${endedAt > next ? ` (for ${text})` : ''}`,
      });
    for (const [who, screen] of Object.entries(screens)) {
      if (screen !== played[index - 1]?.screens[who]) events.push({ at: next, who, text: screen });
    }
    return events;
  });
}

function ofNodes({ states, output }: Recording): Event[] {
  const words = { running: 'is up', paused: 'hangs', exited: 'is down' };
  // All nodes are killed when the run is over.
  const during = states.filter(({ at }) => at < states.at(-1)!.at);
  const events = during.map(({ at, node, status }) => ({ at, who: node, text: words[status] }));
  for (const [who, lines] of Object.entries(output)) {
    const changes = roleChanges(who, lines).filter(
      ({ now }, index, all) => now.role && now.role !== all[index - 1]?.now.role,
    );
    events.push(
      ...changes.map(({ at, now }) => ({ at, who, text: `becomes ${now.role} (term ${now.term})` })),
    );
  }
  return events;
}

/** When a node begins to have trouble with others, and when that ends. */
function ofLinks({ messages }: Recording): Event[] {
  const changes: { at: number; who: string; news: string; peers: string[] }[] = [];
  const links = new Map<string, { news: string; at: number }>();
  for (const { from, to, sentAt: at, outcome, delayMs } of messages) {
    if (outcome === 'waiting' || outcome === 'unreachable') continue;
    const healthy = 'gets replies as usual from';
    let news = healthy;
    if (delayMs > SLOW_MS) news = `needs ${Math.round(2 * delayMs)} ms for a round trip to`;
    else if (outcome !== 'responded') news = 'gets no reply from';
    const link = [from, to].sort().join();
    const known = links.get(link);
    links.set(link, { news, at });
    if (news === (known && at - known.at < FORGET_AFTER_MS ? known.news : healthy)) continue;
    const same = changes.findLast((each) => each.who === from && each.news === news);
    if (same && at - same.at < TOGETHER_MS) same.peers.push(to);
    else changes.push({ at, who: from, news, peers: [to] });
  }
  return changes.map(({ at, who, news, peers }) => {
    return { at, who, text: `${news} ${[...new Set(peers)].sort().join(' and ')}` };
  });
}
