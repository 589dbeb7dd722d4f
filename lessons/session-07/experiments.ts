import type { Evidence, Experiment } from '../../src/verify/authoring.ts';
import { count } from '../shared/count.ts';
import { parseJson } from '../shared/parse-json.ts';
import { seconds } from '../shared/reigns.ts';

interface Message {
  userId: string;
  content: string;
  timestamp: number;
  sequenceNumber: number;
}

/** Clocks on one machine differ by less than this, ms. */
const SET_BACK_MS = 1_000;

/** With two servers, each of them numbers one of these rooms. */
const ROOMS = ['garden', 'library'];

export const experiments: Experiment[] = [
  {
    exercise: '10.4',
    task: 'Start chat2 with a slow clock, and talk in both rooms from both sides.',
    outcome: "The numbers only go up, but the timestamps don't. Only the numbers say what came first.",
    async observe(evidence) {
      for (const roomId of await roomsIn(evidence)) {
        const messages = await historyOf(evidence, roomId);
        const at = messages.findIndex(
          ({ timestamp }, index) => index > 0 && timestamp < messages[index - 1]!.timestamp - SET_BACK_MS,
        );
        if (at < 0) continue;
        const [first, second] = [messages[at - 1]!, messages[at]!];
        const early = seconds(first.timestamp - second.timestamp);
        return {
          seen: [
            `In "${roomId}", number ${second.sequenceNumber} (${second.userId}: ${second.content}) is stamped ${early} earlier than number ${first.sequenceNumber}.`,
          ],
        };
      }
      return {
        missing: 'in every room, the timestamps are in the same order as the numbers.',
        next: 'Talk, then dsc chaos kill chat2, then dsc chaos restart chat2 --set CLOCK_SKEW_MS=-60000, and talk again.',
      };
    },
  },
  {
    exercise: '10.8',
    task: 'Isolate chat1, say a few things on chat2, and heal the network.',
    outcome:
      'Everything sent during the cut was lost. Then the subscriber asked for whatever came after the last number it had.',
    async observe(evidence) {
      const messages = await evidence.messages();
      const lost = messages.filter(
        ({ path, outcome }) => /^\/_(deliver|subscribe)/.test(path) && outcome === 'request-lost',
      );
      const request = messages.findLast(
        ({ path, response, sentAt }) =>
          path === '/_subscribe' &&
          sentAt > (lost[0]?.sentAt ?? Number.POSITIVE_INFINITY) &&
          parseJson(response)?.messages?.length > 0,
      );
      if (request) {
        const { roomId, after } = parseJson(request.body);
        const got = parseJson(request.response).messages.length;
        return {
          seen: [
            `The cut stopped ${count(lost.length, 'request')} between the servers.`,
            `Then ${request.from} asked ${request.to} for everything in "${roomId}" after number ${after}, and got ${count(got, 'message')}.`,
          ],
        };
      }
      if (lost.length === 0) {
        return {
          missing: 'no message between the servers has been lost.',
          next: 'Join garden on both servers, and then dsc chaos isolate chat1',
        };
      }
      return {
        missing: 'no server has caught up on anything.',
        next: 'Say something in garden on chat2, and then dsc chaos heal',
      };
    },
  },
  {
    exercise: '10.9',
    task: 'Kill chat2, and try both rooms.',
    outcome:
      'A room needs the server that numbers its messages. The other server has a copy, but it might be missing some.',
    async observe(evidence) {
      const dead = evidence.nodes.find(({ state }) => state.status === 'exited')?.name;
      const left = evidence.nodes.find(({ health }) => health)?.name;
      if (!dead || !left) {
        return {
          missing: dead ? 'no server is alive.' : 'both servers are alive.',
          next: dead ? `dsc chaos restart ${dead}` : 'dsc chaos kill chat2',
        };
      }
      const seen: string[] = [];
      for (const roomId of ROOMS) {
        const response = await evidence.get(left, `/rooms/${roomId}/messages`);
        if (response) seen.push(`"${roomId}" at ${left}: ${response.status} ${response.body?.error ?? 'OK'}`);
      }
      if (seen.some((line) => line.includes('503')) && seen.some((line) => line.includes('200')))
        return { seen };
      return { missing: 'both rooms respond in the same way.', next: 'Look again in a second.' };
    },
  },
];

/** The rooms that at least one server knows. */
async function roomsIn(evidence: Evidence): Promise<Set<string>> {
  const rooms = new Set<string>();
  for (const { name, health } of evidence.nodes) {
    const known = health && (await evidence.read<{ roomId: string }[]>(name, '/rooms'));
    for (const { roomId } of known ?? []) rooms.add(roomId);
  }
  return rooms;
}

/** The latest messages of a room. */
async function historyOf(evidence: Evidence, roomId: string): Promise<Message[]> {
  const { name } = evidence.nodes.find(({ health }) => health)!;
  return (await evidence.read<Message[]>(name, `/rooms/${encodeURIComponent(roomId)}/messages`)) ?? [];
}
