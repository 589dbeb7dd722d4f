export const SERVERS = ['chat1', 'chat2'] as const;
export type Server = (typeof SERVERS)[number];

export function otherThan(server: Server): Server {
  return server === 'chat1' ? 'chat2' : 'chat1';
}

/** A room that each server numbers, by the contract's ring. */
export const ROOM_BY_SEQUENCER = { chat1: 'cellar', chat2: 'garden' } as const;
