import { LatestRead } from '../../machine/latest-read.ts';
import { WorkspaceModel } from '../../observe/model/workspace-model.ts';
import { Announcer } from '../widgets/announcer.ts';
import type { OnFault } from '../widgets/cluster-faults.tsx';
import type { PanelAction } from './backend.ts';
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

/** Something that the server has refused. */
export interface Failure {
  error: Refused;
  /** Whether all that it can be about is still as it was. */
  isCurrent(): boolean;
}

/** What the panel knows about the learner's cluster, and what it can do to it. Each connection starts from nothing. */
export class LiveCluster {
  readonly announcer = new Announcer();
  model = this.#newModel();
  /** What's wrong with the connection. While anything is, the model is out of date. */
  outage: Refused | undefined;
  /** The reader's last action, if it has failed, and nothing has changed since. */
  failure: (Failure & PanelAction) | undefined;
  /** The actions that the server hasn't responded to yet, in words: `kill node1`. */
  readonly pending = new Set<string>();
  /** Changes with the connection and the cluster. Whatever a component remembers is about one of those. */
  key = 0;
  /** Changes only with the cluster, so it outlasts a moment in which the page was hidden. */
  clusterKey = 0;
  /** How late the last events arrived, ms. */
  lagMs = 0;
  /** The last cluster that any connection has reported, as JSON. */
  #cluster: string | undefined;
  /** How many components need the connection. */
  #users = 0;
  #disconnect: (() => void) | undefined;
  /** Only the response to the reader's last action is shown, and only while its cluster is. */
  readonly #response = new LatestRead();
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

  /** Keeps the model up to date. All callers share one connection. @returns a function that lets go of it */
  connect(): () => void {
    this.#users += 1;
    if (this.#users === 1) this.#disconnect = this.#watch();
    return () => {
      this.#users -= 1;
      if (this.#users === 0) this.#disconnect?.();
    };
  }

  /** Ties an error to the present situation. */
  failureOf(error: Refused): Failure {
    const situation = () => JSON.stringify([this.key, situationOf(this.model, error)]);
    const then = situation();
    return { error, isCurrent: () => situation() === then };
  }

  #watch(): () => void {
    return watch(
      (batch) => this.#handle(batch),
      (state) => {
        this.outage = CONNECTION[state];
        this.model = this.#newModel();
        this.#newsSince = Number.POSITIVE_INFINITY;
        this.#changeKey();
      },
    );
  }

  readonly act: OnFault = async (what, args = []) => {
    const words = [what, ...args].join(' ');
    if (this.pending.has(words)) return;
    const outdated = this.#response.begin();
    const action = { do: what, args };
    this.pending.add(words);
    this.failure = undefined;
    this.#asked = what;
    this.#healing = new Set(what === 'heal' ? this.model.faults.map(({ id }) => id) : []);
    const response = await act(action).catch(asRefusal);
    this.pending.delete(words);
    if (outdated.aborted) return;
    if (response instanceof Refused) {
      this.#expectNoResponse();
      this.failure = { ...action, ...this.failureOf(response) };
    } else if (response) {
      this.announcer.say(response, 'action');
    }
  };

  /** From now on, the cluster's events announce everything. */
  #expectNoResponse(): void {
    this.#asked = undefined;
    this.#healing.clear();
  }

  #changeKey(): void {
    this.key += 1;
    this.#response.cancel();
    this.#expectNoResponse();
    this.failure = undefined;
    this.announcer.clear();
  }

  #takeCluster(cluster: string): void {
    if (cluster !== JSON.stringify(this.model.cluster)) this.#changeKey();
    if (cluster !== (this.#cluster ?? cluster)) this.clusterKey += 1;
    this.#cluster = cluster;
  }

  #newModel(): WorkspaceModel {
    return new WorkspaceModel((text, at, subject) => {
      if (this.#healing.delete(subject)) return;
      if (this.#isAsked(subject)) this.#asked = undefined;
      // When a page opens, earlier events aren't news anymore.
      else if (at >= this.#newsSince) this.announcer.say(text, subject);
    });
  }

  /** Whether news about this fault or node would only repeat the response to the reader's action. */
  #isAsked(subject: string | undefined): boolean {
    const { faults, nodes } = this.model;
    if (this.#asked === 'pause')
      return nodes.some(({ name, status }) => name === subject && status === 'paused');
    return faults.some(({ id, kind }) => id === subject && kind === this.#asked);
  }

  #handle({ events, dropped, sentAt }: Batch): void {
    if (this.#newsSince === Number.POSITIVE_INFINITY) {
      this.#newsSince = sentAt - NEWS_MS;
      this.#skewMs = Date.now() - sentAt;
    }
    const { model } = this;
    model.leftOut += dropped;
    for (const event of events) {
      if (event.type === 'cluster') this.#takeCluster(JSON.stringify(event.cluster));
      const { run } = model;
      model.handle(event);
      // Its verdict might be the latest news.
      if (run && !model.run && event.type === 'verify') this.announcer.clear();
    }
    if (!this.failure?.isCurrent()) this.failure = undefined;
    this.lagMs = this.now - sentAt;
  }
}

export function asRefusal(error: Error): Refused {
  return error instanceof Refused ? error : new Refused(error.message);
}

/** All that a refusal can be about, as JSON to compare. What checks or a prediction do to the nodes doesn't count. */
function situationOf({ code, nodes, faults, marks, run }: WorkspaceModel, { details }: Refused): unknown {
  if (code.kind === 'checks') return code.kind;
  const lastNote = marks.findLast(({ kind }) => kind === 'note')?.at;
  if (details.isBusy) return lastNote;
  return [
    nodes.map(({ responds }) => responds),
    // A node that fails to restart is still dead, but no longer killed.
    faults.flatMap(({ id, kind }) => (kind === 'kill' ? [] : id)),
    lastNote,
    run?.verdict === 'running',
  ];
}
