import { describe, expect, test } from 'vitest';
import type { ChatMessage } from '../../../../../solutions/chat/message.ts';
import { OrderingBuffer } from '../../../../../solutions/chat/ordering-buffer.ts';

describe('the ordering buffer', () => {
  const message = (sequenceNumber: number) => ({ sequenceNumber }) as ChatMessage;
  const accept = (buffer: OrderingBuffer, ...all: number[]) =>
    all.map((number) => buffer.accept(message(number)).map(({ sequenceNumber }) => sequenceNumber));

  test('puts messages in order, even if they arrive late, early, or twice', () => {
    const buffer = new OrderingBuffer(2);
    expect(accept(buffer, 1, 2, 3, 5, 6, 5, 3)).toEqual([[], [], [3], [], [], [], []]);
    expect([buffer.last, buffer.hasGap]).toEqual([3, true]);
    expect(accept(buffer, 4, 7, 6)).toEqual([[4, 5, 6], [7], []]);
    expect([buffer.last, buffer.hasGap]).toEqual([7, false]);
  });
});
