const STATES: Record<string, RaftStatus['state']> = { StateLeader: 'leader', StateFollower: 'follower' };

/** etcd didn't respond, or it reported an error. Unless `refused` is set, it may have carried out the request. */
export class NoOutcome extends Error {
  readonly refused: boolean;

  constructor(message: string, refused: boolean) {
    super(message);
    this.refused = refused;
  }
}

export interface Found {
  /** The stored text. */
  text: string;
  modRevision: number;
}

/** A snapshot of a member's Raft state. */
export interface RaftStatus {
  state: 'leader' | 'follower' | 'candidate';
  term: number;
  /** 0 if this member doesn't know a leader. */
  leaderId: bigint;
  applied: number;
}

/** etcd's response to a read. */
export interface Range {
  kvs?: { value?: string; mod_revision: string }[];
}

interface DebugVariables {
  'raft.status': { raftState: string; term: number; lead: string; applied: number };
}

/** A client of etcd's HTTP gateway. In its JSON, keys and values are base64, and numbers are strings. */
export class Gateway {
  readonly #url: string;
  readonly #timeoutMs: number;

  constructor(url: string, timeoutMs: number) {
    this.#url = url;
    this.#timeoutMs = timeoutMs;
  }

  /** @throws NoOutcome */
  async call<Result>(path: string, body: unknown, timeoutMs = this.#timeoutMs): Promise<Result> {
    try {
      const answer = await fetch(`${this.#url}/v3/${path}`, {
        method: 'POST',
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(timeoutMs),
      });
      const result = (await answer.json()) as Result & { error?: string };
      if (answer.ok) return result;
      throw new NoOutcome(`etcd: ${result.error ?? answer.status}`, false);
    } catch (error) {
      if (error instanceof NoOutcome) throw error;
      const cause = (error as { cause?: { code?: string } }).cause?.code;
      throw new NoOutcome(`etcd: ${cause ?? (error as Error).message}`, cause === 'ECONNREFUSED');
    }
  }

  /** @param serializable reads this member's own copy, which may be stale */
  async get(key: string, serializable = false): Promise<Found | undefined> {
    return found(await this.call<Range>('kv/range', { key: encode(key), serializable }));
  }

  /**
   * Reads etcd's debug variables. (`maintenance/status` returns the term of the last applied entry, which lags behind
   * after an election.)
   */
  async raftStatus(timeoutMs: number): Promise<RaftStatus> {
    const answer = await fetch(`${this.#url}/debug/vars`, { signal: AbortSignal.timeout(timeoutMs) });
    const variables = (await answer.json()) as DebugVariables;
    const { raftState, term, lead, applied } = variables['raft.status'];
    return { state: STATES[raftState] ?? 'candidate', term, leaderId: BigInt(`0x${lead}`), applied };
  }

  /** The members' names, by id. */
  async members(): Promise<Map<bigint, string>> {
    const { members = [] } = await this.call<{ members?: { ID: string; name?: string }[] }>(
      'cluster/member/list',
      {},
    );
    return new Map(members.map((member) => [BigInt(member.ID), member.name ?? '']));
  }
}

export function encode(text: string): string {
  return Buffer.from(text).toString('base64');
}

/** The only key in the response to a range request, if there is one. */
export function found({ kvs }: Range): Found | undefined {
  const [first] = kvs ?? [];
  if (first === undefined) return undefined;
  const text = Buffer.from(first.value ?? '', 'base64').toString();
  return { text, modRevision: Number(first.mod_revision) };
}
