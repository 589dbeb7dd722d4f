/** Runs a scenario line by line, and records the result of each step. */
import type { Bulk, ClientCall, ClientHistory, ImpactDetector } from '../../course/incidents/incident.ts';
import { UserError } from '../../machine/user-error.ts';
import { Runner } from '../../scenario/runner.ts';
import { type Line, LOOK_EVERY_MS, SETTLE_MS, WAIT_WITHIN_MS, withNames } from '../../scenario/scenario.ts';
import { badStep, CLIENT, parseStep, type Step, type Wait } from '../../scenario/step.ts';
import type { NoteEvent } from '../../systems/events.ts';
import type { CheckContext } from '../check.ts';
import { lookAt } from '../report/steps.ts';
import type { ContextDriver } from './context-driver.ts';
import type { PlayedStep } from './scenario-plan.ts';

/** How many of the first messages on a person's screen are described, and how many of the last. */
const MESSAGES_AT_EACH_END = 4;

export class Play {
  /** The first impact that a client has seen. */
  impact: string | undefined;
  /** The moment when the impact was first seen. */
  lookAtImpact: NoteEvent | undefined;
  readonly #context: CheckContext;
  readonly #driver: ContextDriver;
  readonly #runner: Runner;
  readonly #findImpact: ImpactDetector;
  readonly #played: PlayedStep[];
  readonly #losses: { played: PlayedStep; isLost(): Promise<boolean> }[] = [];
  readonly #openCalls: Promise<void>[] = [];

  /** @param played each step is added to it as soon as it begins */
  constructor(
    context: CheckContext,
    driver: ContextDriver,
    findImpact: ImpactDetector,
    played: PlayedStep[],
  ) {
    this.#context = context;
    this.#driver = driver;
    this.#runner = new Runner(driver);
    this.#findImpact = findImpact;
    this.#played = played;
  }

  /**
   * Plays the lines. A step that can't be done gets a `problem`, and the scenario continues.
   * @returns what clients have seen
   * @throws PropertyBroken if `hasElections` is set and the nodes elect no initial leader
   */
  async run(lines: readonly Line[], hasElections: boolean, bulk?: Bulk): Promise<ClientHistory> {
    if (hasElections) await this.#electFirstNode();
    for (const person of this.#driver.people) {
      await this.#until(async () => (await this.#driver.screenOf(person))?.state === 'joined');
    }
    await this.#context.elapse(SETTLE_MS);
    await this.#look(this.#begin(0, 'at first'));
    const began = performance.now();
    for (const line of lines) {
      if (line.at !== undefined) await this.#context.elapse(Math.max(0, began + line.at - performance.now()));
      const played = this.#begin(line.number, line.text);
      const step = await this.#resolve(line, played);
      if (step) await this.#handle(step, line, played);
      await this.#look(played);
      if (line.number === bulk?.afterLine) await this.#takeBulk(bulk);
    }
    await this.#finish();
    return this.#runner.seen();
  }

  async #takeBulk({ summary, steps, skipMs }: Bulk): Promise<void> {
    const played = this.#begin(0, summary);
    for (const text of steps) {
      const step = parseStep(text, this.#driver);
      if (step.kind === 'wait') throw new Error(`Only requests can be in bulk: ${text}`);
      const { call } = await this.#runner.perform(step);
      await (call ?? this.#context.elapse(LOOK_EVERY_MS));
    }
    this.#context.virtual?.skip(skipMs);
    await this.#look(played);
  }

  /** Waits for pending calls and unsent chat messages, so that a scenario doesn't need a final `wait`. */
  async #finish(): Promise<void> {
    await Promise.all(this.#openCalls);
    const isSent = async () => (await this.#watch()).people.every(({ unsent }) => unsent.length === 0);
    if (!(await isSent())) {
      const played = this.#begin(0, 'in the end');
      await this.#until(isSent);
      await this.#context.elapse(SETTLE_MS);
      await this.#look(played);
    }
    // A request that was refused is the likelier reason that there was no reply to lose.
    if (this.#played.some(({ problem }) => problem)) return;
    for (const { played, isLost } of this.#losses) {
      if (!(await isLost()))
        played.problem = `Line ${played.line} lost no reply. It has to name the node that replies first, and come before the request.`;
    }
  }

  /** Looks for the impact in what clients have seen so far. */
  async #watch(): Promise<ClientHistory> {
    const seen = await this.#runner.seen();
    if (this.impact) return seen;
    this.impact = this.#findImpact(seen);
    if (!this.impact) return seen;
    this.#played.at(-1)!.showsImpact = true;
    this.lookAtImpact = lookAt(CLIENT, this.impact);
    return seen;
  }

  #expectLoss({ from, to }: Step & { kind: 'lose-reply' }, played: PlayedStep): void {
    const interceptor = this.#driver.lastInterceptor;
    const isLost = async () =>
      to === CLIENT
        ? this.#runner.repliesToLose.every((reply) => reply.to !== from)
        : (await interceptor!.caught()).length > 0;
    this.#losses.push({ played, isLost });
  }

  /**
   * Tries to make the first node the leader, so that a scenario means the same with every seed. If another node leads,
   * its messages to the first node are dropped to trigger a new election.
   */
  async #electFirstNode(): Promise<void> {
    const first = this.#driver.nodes[0]!;
    const leader = () => this.#driver.settledLeader();
    this.#context.virtual?.fireElectionTimer(first);
    for (let attempt = 1; attempt <= 3; attempt++) {
      const other = await this.#until(leader);
      if (other === first) return;
      if (other === undefined) {
        const seen = 'none does, so the scenario never began';
        this.#context.broken({ expected: 'one of the nodes should become the leader', seen });
      }
      await this.#context.elapse(SETTLE_MS);
      const interceptor = await this.#driver.intercept({
        from: other,
        to: first,
        action: 'lose-request',
        times: 0,
      });
      await this.#until(async () => (await leader()) !== other);
      await interceptor.remove();
    }
  }

  #begin(line: number, text: string): PlayedStep {
    const played = { line, text, at: Date.now(), isByClient: false, nodes: {}, screens: {} };
    this.#played.push(played);
    return played;
  }

  /** @returns the step with nodes in place of roles; undefined if there are no such nodes right now */
  async #resolve(line: Line, played: PlayedStep): Promise<Step | undefined> {
    if (withNames(line, () => '') === line.text) return parseStep(line.text, this.#driver);
    const latestFirst = (await this.#driver.health()).sort(
      (one, other) => (other.term ?? 0) - (one.term ?? 0),
    );
    try {
      played.text = withNames(line, (role) => {
        const found = latestFirst.find((each) => each.role === role);
        if (!found) throw badStep(`No node is a ${role} right now. Try "wait for leader" before it.`);
        return found.node;
      });
      return parseStep(played.text, this.#driver);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      played.result = 'skipped';
      played.problem = `Line ${line.number} was skipped. ${error.why ?? error.message}`;
      return undefined;
    }
  }

  async #handle(step: Step, { at, isInBackground }: Line, played: PlayedStep): Promise<void> {
    if (step.kind === 'wait') return this.#wait(step, played);
    played.isByClient = step.kind === 'call' || step.kind === 'say';
    if (step.kind === 'call' && isInBackground) played.isInBackground = true;
    if (step.kind === 'fault' && step.fault.kind === 'partition' && this.#driver.hasCuts)
      played.result = 'the earlier cuts remain, too, unless you heal first';
    const { call } = await this.#runner.perform(step);
    if (step.kind === 'lose-reply') this.#expectLoss(step, played);
    const noted = Promise.resolve(call?.then((ended) => noteResponse(ended, played)));
    // If the check ends early, nothing awaits this promise.
    noted.catch(() => {});
    if (isInBackground) this.#openCalls.push(noted);
    else await noted;
    if (at === undefined) await this.#context.elapse(SETTLE_MS);
  }

  async #wait(wait: Wait, played: PlayedStep): Promise<void> {
    if (wait.until === 'time') {
      // A chat screen might be wrong for only part of the wait, so keep polling.
      const everyMs = this.#driver.people.length > 0 ? LOOK_EVERY_MS : wait.ms;
      for (let left = wait.ms; left > 0; left -= everyMs) {
        await this.#context.elapse(Math.min(left, everyMs));
        await this.#watch();
      }
      return;
    }
    const found = await this.#until(() =>
      wait.until === 'leader' ? this.#driver.settledLeader() : this.#findMessage(wait),
    );
    const seconds = ((Date.now() - played.at) / 1000).toFixed(1);
    played.result = `${found ?? 'none'}, after ${seconds} s`;
    if (!found)
      played.problem = `Line ${played.line} waited ${seconds} s for a ${wait.until} that never came.`;
  }

  /** The step before a wait might have caused the message already, so that counts, too. */
  async #findMessage({ from, to, text }: Wait & { until: 'message' }): Promise<string | undefined> {
    const since = this.#played.at(-2)!.at;
    const messages = await this.#context.proxy.messages({ from, to });
    const found = messages.find(
      ({ deliveredAt, path, body }) => (deliveredAt ?? 0) >= since && `${path} ${body}`.includes(text),
    );
    return found && `${found.method} ${found.path}`;
  }

  /** @returns undefined if the time is up */
  async #until<Found>(look: () => Promise<Found>): Promise<Found | undefined> {
    const deadline = performance.now() + this.#context.scaleTimeout(WAIT_WITHIN_MS);
    while (performance.now() < deadline) {
      const found = await look();
      if (found) return found;
      await this.#context.elapse(LOOK_EVERY_MS);
    }
    return undefined;
  }

  async #look(played: PlayedStep): Promise<void> {
    for (const { node, status, role, term } of await this.#driver.health()) {
      played.nodes[node] = term === undefined ? status : `${role} (term ${term})`;
    }
    for (const { name, present, shown, unsent, goneMs } of (await this.#watch()).people) {
      const waiting = unsent.length > 0 ? `; "${unsent[0]}" isn't acknowledged yet` : '';
      const screen = `sees ${present.join(', ') || 'no one'} online, and ${describeMessages(shown)}${waiting}`;
      const hasQuit = !(await this.#driver.screenOf(name));
      const absence = hasQuit ? 'has closed the chat' : 'has gone silent';
      played.screens[name] = goneMs > 0 ? absence : screen;
    }
  }
}

function describeMessages(shown: readonly { content: string }[]): string {
  const texts = shown.map(({ content }) => JSON.stringify(content));
  const hidden = texts.length - 2 * MESSAGES_AT_EACH_END;
  if (hidden > 1) texts.splice(MESSAGES_AT_EACH_END, hidden, `(${hidden} more)`);
  return texts.join(' ') || 'no messages';
}

function noteResponse({ response, sentAt }: ClientCall, played: PlayedStep): void {
  played.endedAt = Date.now();
  played.result = 'no response';
  if (!response) return;
  const { status, body, at } = response;
  const late = at - sentAt < 100 ? '' : ` after ${((at - sentAt) / 1000).toFixed(1)} s:`;
  const content =
    status >= 400 && body?.message
      ? body.message
      : JSON.stringify(body)
          .replace(/"(\w+)":/g, '$1: ')
          .replaceAll(',', ', ');
  played.result = `${status}${late} ${content}`;
  if (status === 400 || status === 405 || ['not_found', 'unknown_peer'].includes(body?.error)) {
    played.problem = `Line ${played.line} got a ${status}, so check its request: ${content}`;
  }
}
