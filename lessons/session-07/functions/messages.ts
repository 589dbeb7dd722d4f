import { data } from '../../shared/functions.ts';

/** When virtual time begins. Stories tell times from then on. */
export const NOW = Date.UTC(2026, 0, 1, 12);
const IN_A_CENTURY = 5_000_000_000_000;

/**
 * A room's message. Some have an earlier time than the one before, or one that's far in the future, because servers
 * have different clocks. Some are long, so that a thousand of them are more than a client's buffer holds.
 */
export const message = (sequenceNumber: number, roomId = 'r1') =>
  data('chat/message#ChatMessage', {
    id: `id${sequenceNumber}`,
    roomId,
    userId: 'alice',
    content: 'ha'.repeat(sequenceNumber % 8 === 3 ? 5_000 : 1),
    timestamp: [NOW + 1_000, NOW, IN_A_CENTURY][sequenceNumber % 3]!,
    sequenceNumber,
  });
