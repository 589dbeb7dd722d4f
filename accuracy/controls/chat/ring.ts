import { createHash } from 'node:crypto';
import { node } from '../shared/env.ts';

function position(text: string): number {
  return createHash('sha256').update(text).digest().readUInt32BE(0);
}

const points = [node.id, ...node.peers.keys()]
  .sort()
  .flatMap((server) => Array.from({ length: 64 }, (_, n) => ({ server, at: position(`${server}#${n}`) })))
  .sort((a, b) => a.at - b.at);

export function sequencerOf(roomId: string): string {
  const start = position(roomId);
  return (points.find(({ at }) => at >= start) ?? points[0])?.server ?? node.id;
}
