import {
  type CallOptions,
  type CheckContext,
  type FailureDetails,
  KeyValueHistory,
  type KeyValueInput,
  type KeyValueOutput,
  type NodeClient,
  type NodeResponse,
  type SentRequest,
  type Step,
} from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';
import { type RunningClients, startClients } from './clients.ts';
import { tooBusy } from './too-busy.ts';

const BUDGET_MS = 5_000;
/**
 * The default pause between two requests of one client, ms. Without it, histories would take longer to judge,
 * but prove no more.
 */
const PAUSE_MS = 5;
/** After this long without a response, a client tries another node, ms. Its request may still take effect. */
const SHORT_TIMEOUT_MS = 300;

const CLIENT_NAMES = ['Ann', 'Ben', 'Cho', 'Dev', 'Eva'];

/** What a store's clients request, and how to read its responses. */
export interface Workload {
  /** The requests, in a learner's words: "strong reads and acknowledged writes". */
  readonly name: string;
  /** The next request for a key. No other request writes `value`, so each read shows which write it saw. */
  choose(random: () => number, key: string, value: string): KeyValueInput;
  /** Sends the request once. */
  send(node: NodeClient, input: KeyValueInput, options: CallOptions): ReturnType<NodeClient['try']>;
  /** Reads a response other than 503 and 504. @returns undefined if the status isn't allowed here */
  read(input: KeyValueInput, response: NodeResponse): KeyValueOutput | undefined;
}

/**
 * Clients that read and write a few keys. Each request is recorded with the times of its call and its
 * response.
 */
export interface RecordedClients extends RunningClients {
  /** Fails the check if no order of the operations explains all responses. Returns the number of operations. */
  expectLinearizable(): Promise<number>;
}

/** Starts clients that read and write a few keys at all of these nodes. */
export function startRecordedClients(
  context: CheckContext,
  nodes: readonly string[],
  workload: Workload,
  { clients, keys, pauseMs = PAUSE_MS }: { clients: number; keys: number; pauseMs?: number },
): RecordedClients {
  const history = new KeyValueHistory();
  const names = Array.from({ length: keys }, () => context.unique('x'));
  let writes = 0;

  async function operation(client: number): Promise<boolean> {
    const key = names[Math.floor(context.random() * keys)]!;
    const node = nodes[Math.floor(context.random() * nodes.length)]!;
    const input = workload.choose(() => context.random(), key, nthValue(writes));
    if (input.kind !== 'get') writes++;
    const options = { timeoutMs: context.scaleTimeout(SHORT_TIMEOUT_MS) };
    const request: SentRequest = { node };
    const open = history.begin(CLIENT_NAMES[client - 1] ?? String(client), input, request);
    const { response, silence } = await workload.send(context.node(node), input, options);
    request.seq = (response ?? silence).seq;
    if (silence?.kind === 'refused' || response?.status === 503) open.refused();
    else if (!response || response.status === 504) open.unknown();
    else {
      const output = workload.read(input, response);
      if (output) open.ok(output);
      else context.broken(unheardOf(node, input, response));
    }
    return response !== undefined && response.status < 500;
  }

  const what = 'operations succeed';
  return {
    ...startClients(context, clients, what, operation, pauseMs),
    expectLinearizable: () => expectLinearizable(context, workload, history),
  };
}

/** A to Z, then 2A to 2Z, and so on. None is the beginning of another, so appended values can be told apart. */
function nthValue(n: number): string {
  const round = Math.floor(n / 26) + 1;
  return `${round > 1 ? round : ''}${String.fromCharCode(65 + (n % 26))}`;
}

function unheardOf(node: string, { kind, key }: KeyValueInput, response: NodeResponse): FailureDetails {
  return {
    expected: `${kind} of ${key} at ${node} succeeds, is refused (503), or gets a "maybe" (504)`,
    seen: `${response.status} ${brief(response.body)}`,
    shownBy: [response],
  };
}

async function expectLinearizable(
  context: CheckContext,
  workload: Workload,
  history: KeyValueHistory,
): Promise<number> {
  const budgetMs = context.scaleTimeout(BUDGET_MS);
  const judgment = await history.judge(budgetMs);
  if (judgment.verdict === 'unknown') {
    tooBusy(
      context,
      `dsc couldn't judge ${history.size} operations within ${Math.round(budgetMs / 1000)} s.`,
    );
  }
  if (judgment.verdict === 'not-linearizable') {
    const stepsOf = (role: string) =>
      judgment.bars.filter((bar) => bar.role === role).map(({ request }) => stepOf(request));
    context.broken({
      expected: `${workload.name} look as if there were one copy of ${judgment.key}`,
      seen: judgment.sentence,
      impact: judgment.isSpecific
        ? judgment.sentence.slice(0, -1)
        : `clients get responses about ${judgment.key} that can't all be true`,
      shownBy: [...stepsOf('contradiction'), stepsOf('last')[0]],
      about: { values: [judgment.key] },
      conclusive: true,
      history: judgment.bars,
    });
  }
  return history.size;
}

function stepOf(request: SentRequest | undefined): Step {
  return request?.seq === undefined ? undefined : { seq: request.seq };
}
