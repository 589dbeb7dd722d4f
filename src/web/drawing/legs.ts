import { shorten } from '../../systems/display.ts';
import type { MessageEvent } from '../../systems/events.ts';

/** A message on its way, or one that has just got lost: a request, or its response. */
export interface Leg {
  seq: number;
  kind: 'request' | 'response' | 'lost';
  from: string;
  to: string;
  /** A word or two; empty for a heartbeat. */
  text: string;
  /** How far it has come, 0..1. */
  progress: number;
}

/** How far a lost message gets before it disappears, 0..1. */
const LOST_AT = 0.55;

/** How long a lost message takes to get there, and for how long its cross is shown, ms. */
const LOST_AFTER_MS = 12;
const CROSS_MS = 45;

/** The messages that a picture of this moment has to show. Heartbeats come first, so that they don't cover words. @param now epoch ms */
export function legsAt(messages: readonly MessageEvent[], now: number): Leg[] {
  const legs = messages.flatMap((message) => legAt(message, now) ?? []);
  return legs.sort((one, other) => Number(one.text !== '') - Number(other.text !== ''));
}

/** The shortest time that a message between live nodes is shown, ms. In reality, it takes about 1 ms. */
const SEEN_FOR_MS = 1_200;

/** Live nodes can have long ids and values, but only this many characters fit between two nodes. */
const LONGEST_TEXT = 16;

/** How many of them can be told apart. */
const MAX_SLOW_MESSAGES = 12;

/**
 * The messages between live nodes, each in slow motion. Routine messages are left out, because there's always
 * one on its way. @param now epoch ms
 */
export function slowLegsAt(messages: readonly MessageEvent[], now: number): Leg[] {
  const legs = messages.flatMap((message) => {
    const { sentAt, routine } = message;
    if (routine || now < sentAt) return [];
    const slowness = Math.max(1, SEEN_FOR_MS / (drawnUntil(message) - sentAt));
    const moment = sentAt + (now - sentAt) / slowness;
    return legAt(asOf(message, moment), moment) ?? [];
  });
  return legs
    .slice(-MAX_SLOW_MESSAGES)
    .map((leg) => ({ ...leg, text: shorten(String(leg.text), LONGEST_TEXT) }));
}

/** When `legAt` stops drawing a message, epoch ms. */
function drawnUntil({ sentAt, deliveredAt, respondedAt, returnedAt, dueAt, outcome }: MessageEvent): number {
  const isLost = outcome === 'request-lost' || outcome === 'response-lost';
  if (isLost) return (respondedAt ?? sentAt) + LOST_AFTER_MS + CROSS_MS;
  return returnedAt ?? Math.max(respondedAt ?? deliveredAt ?? sentAt, dueAt ?? sentAt);
}

/** A message as it was at a moment, epoch ms. */
function asOf(message: MessageEvent, moment: number): MessageEvent {
  const { deliveredAt, respondedAt } = message;
  if (respondedAt !== null && moment >= respondedAt) return message;
  const isUnderway = deliveredAt !== null && moment < deliveredAt;
  return {
    ...message,
    respondedAt: null,
    ...(isUnderway && { deliveredAt: null, dueAt: deliveredAt, outcome: 'waiting' }),
  };
}

function legAt(message: MessageEvent, now: number): Leg | undefined {
  const { seq, from, to, sentAt, deliveredAt, respondedAt, returnedAt, dueAt, outcome, summary } = message;
  if (outcome === 'response-lost') {
    const lost = lostLeg(respondedAt ?? sentAt, now);
    return lost && { seq, from: to, to: from, text: summary?.response ?? '', ...lost };
  }
  if (respondedAt !== null) {
    const end = returnedAt ?? dueAt ?? respondedAt;
    if (now >= end || outcome === 'abandoned') return undefined;
    const progress = progressAt(now, respondedAt, end);
    return { seq, kind: 'response', from: to, to: from, text: summary?.response ?? '', progress };
  }
  const text = summary?.request ?? '';
  if (deliveredAt !== null) return undefined;
  if (outcome === 'request-lost') {
    const lost = lostLeg(sentAt, now);
    return lost && { seq, from, to, text, ...lost };
  }
  if (dueAt === undefined || now >= dueAt) return undefined;
  return { seq, kind: 'request', from, to, text, progress: progressAt(now, sentAt, dueAt) };
}

/** A node's clock can be a little ahead of the picture's, and a message can take no time at all. */
function progressAt(now: number, start: number, end: number): number {
  return now <= start ? 0 : (now - start) / (end - start);
}

function lostLeg(start: number, now: number): Pick<Leg, 'kind' | 'progress'> | undefined {
  const part = (now - start) / LOST_AFTER_MS;
  if (part < 1) return { kind: 'request', progress: part * LOST_AT };
  return now - start < LOST_AFTER_MS + CROSS_MS ? { kind: 'lost', progress: LOST_AT } : undefined;
}
