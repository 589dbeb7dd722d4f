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

/** An action that the server has refused. */
interface Failure extends PanelAction {
  error: Refused;
  /** See `situationOf`. */
  situation: string;
}

/** What the panel knows about the learner's cluster, and what it can do to it. Each connection starts from nothing. */
export class LiveCluster {
  readonly announcer = new Announcer();
  model = this.#newModel();
  /** What's wrong with the connection. While anything is, the model is out of date. */
  outage: Refused | undefined;
  /** The reader's last action, if it has failed, and nothing has changed since. */
  failure: Failure | undefined;
  /** The actions that the server hasn't responded to yet, in words: `kill node1`. */
  readonly pending = new Set<string>();
  /** Changes with the connection and the cluster. Whatever a component remembers is about one of those. */
  key = 0;
  /** How late the last events arrived, ms. */
  lagMs = 0;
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

  /** Keeps the model up to date. @returns a function that disconnects */
  connect(): () => void {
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
      this.failure = { ...action, error: response, situation: situationOf(this.model) };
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

  #newModel(): WorkspaceModel {
    return new WorkspaceModel((text, at, subject) => {
      if (this.#healing.delete(subject)) return;
      const isAsked = this.model.faults.some(({ id, kind }) => id === subject && kind === this.#asked);
      if (isAsked) this.#asked = undefined;
      // When a page opens, earlier events aren't news anymore.
      else if (at >= this.#newsSince) this.announcer.say(text, subject);
    });
  }

  #handle({ events, dropped, sentAt }: Batch): void {
    if (this.#newsSince === Number.POSITIVE_INFINITY) {
      this.#newsSince = sentAt - NEWS_MS;
      this.#skewMs = Date.now() - sentAt;
    }
    const { model } = this;
    model.leftOut += dropped;
    for (const event of events) {
      if (event.type === 'cluster' && JSON.stringify(event.cluster) !== JSON.stringify(model.cluster))
        this.#changeKey();
      const { run } = model;
      model.handle(event);
      // Its verdict might be the latest news.
      if (run && !model.run && event.type === 'verify') this.announcer.clear();
    }
    if (this.failure?.situation !== situationOf(model)) this.failure = undefined;
    this.lagMs = this.now - sentAt;
  }
}

function asRefusal(error: Error): Refused {
  return error instanceof Refused ? error : new Refused(error.message);
}

/** All that a refusal can be about, as a text to compare. What the checks do to the nodes doesn't count. */
function situationOf({ code, nodes, faults, marks, run }: WorkspaceModel): string {
  if (code.kind === 'checks') return code.kind;
  return JSON.stringify([
    nodes.map(({ responds }) => responds),
    // A node that fails to restart is still dead, but no longer killed.
    faults.flatMap(({ id, kind }) => (kind === 'kill' ? [] : id)),
    marks.findLast(({ kind }) => kind === 'note')?.at,
    run?.verdict === 'running',
  ]);
}
