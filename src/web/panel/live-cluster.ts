import { WorkspaceModel } from '../../observe/model/workspace-model.ts';
import { Announcer } from '../widgets/announcer.ts';
import type { OnFault } from '../widgets/cluster-faults.tsx';
import { act, type Batch, MOVED, Refused, watch } from './connection.ts';

/** When a page opens, events from this period before it still count as news, ms. */
const NEWS_MS = 5_000;

const CONNECTION = {
  open: undefined,
  lost: new Refused(
    "This book's server isn't responding. If it has stopped, run npx dsc book, and this page will reconnect.",
  ),
  refused: new Refused(MOVED),
};

/** What the panel knows about the learner's cluster, and what it can do to it. */
export class LiveCluster {
  readonly announcer = new Announcer();
  readonly model = new WorkspaceModel((text, at, subject) => {
    if (this.#healing.delete(subject)) return;
    const isAsked = this.model.faults.some(({ id, kind }) => id === subject && kind === this.#asked);
    if (isAsked) this.#asked = undefined;
    // When a page opens, earlier events aren't news anymore.
    else if (at >= this.#newsSince) this.announcer.say(text, subject);
  });
  /** What went wrong with the reader's last action, or with the connection. */
  problem: Refused | undefined;
  /** Whether the connection to the server is lost, so that the model is out of date. */
  isCutOff = false;
  /** How late the last events arrived, ms. */
  lagMs = 0;
  /** The kind of fault that the reader has just asked for. The server's response announces it. */
  #asked: string | undefined;
  /** The ids of the faults that the reader has asked to heal. The response announces that, too. */
  #healing = new Set<string | undefined>();
  /** Epoch ms; infinite until the first events arrive. */
  #newsSince = Number.POSITIVE_INFINITY;
  /** How far the server's clock is behind ours, ms. The server might be on another machine, behind a tunnel. */
  #skewMs = 0;

  /** Epoch ms, by the server's clock. */
  get now(): number {
    return Date.now() - this.#skewMs;
  }

  /** Keeps the model up to date. @returns a function that disconnects */
  connect(): () => void {
    this.#newsSince = Number.POSITIVE_INFINITY;
    return watch(
      (batch) => this.#handle(batch),
      (state) => {
        this.problem = CONNECTION[state];
        this.isCutOff = state !== 'open';
        if (this.isCutOff) this.announcer.clear();
      },
    );
  }

  readonly act: OnFault = async (what, args = []) => {
    this.problem = undefined;
    this.#asked = what;
    if (what === 'heal') this.#healing = new Set(this.model.faults.map(({ id }) => id));
    try {
      const did = await act({ do: what, args });
      if (did) this.announcer.say(did, 'action');
    } catch (error) {
      this.#asked = undefined;
      this.#healing.clear();
      this.problem = error instanceof Refused ? error : new Refused((error as Error).message);
    }
  };

  #handle({ events, dropped, sentAt }: Batch): void {
    if (this.#newsSince === Number.POSITIVE_INFINITY) {
      this.#newsSince = sentAt - NEWS_MS;
      this.#skewMs = Date.now() - sentAt;
    }
    this.model.leftOut += dropped;
    for (const event of events) {
      if (event.type === 'cluster' && !event.cluster) this.announcer.clear();
      this.model.handle(event);
    }
    this.lagMs = this.now - sentAt;
  }
}
