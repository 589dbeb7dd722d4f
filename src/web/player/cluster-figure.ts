import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { ClusterRun } from '../../observe/playback/cluster-run.ts';
import { CLIENT } from '../../scenario/step.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import type { CompiledProgram } from '../../simulator/world/program-process.ts';
import { MessageReader } from '../../systems/message-reader.ts';
import { latestLeader } from '../../systems/probe.ts';
import { systemNamed } from '../../systems/systems.ts';
import { sceneSvg } from '../drawing/scene.ts';
import { ClusterFaults, type OnFault } from '../widgets/cluster-faults.ts';
import { button, element } from '../widgets/dom.ts';
import { SpaceTime } from '../widgets/space-time.ts';
import { ClientBox } from './client-box.ts';
import { Controls, linkButton } from './controls.ts';
import type { FigureSetup } from './figure-setup.ts';
import { News } from './news.ts';
import { NodeList } from './node-list.ts';
import { PeopleList } from './people-list.ts';
import { Player } from './player.ts';

export interface AddedPart {
  /** Goes below the client's requests. */
  verdict: HTMLElement;
  /** Goes at the end. */
  body: HTMLElement;
  show(): void;
}

/** A cluster that runs in the page, with everything that a reader can see and do. */
export class ClusterFigure {
  readonly body: HTMLElement;
  readonly player: Player;
  readonly run: ClusterRun;
  readonly #client: string | undefined;
  readonly #windowMs: number;
  readonly #autoplay: FigureSetup['autoplay'];
  readonly #people: FigureSetup['people'];
  readonly #ring = element('div', { class: 'cluster-drawing' });
  /** The client's requests and what became of them. On a phone, they're right below the drawing. */
  readonly #results = element('div', { class: 'cluster-results' });
  readonly #canvas = element('canvas', {
    role: 'img',
    'aria-label': 'The latest messages between the nodes, as a diagram',
  });
  readonly #controls: Controls;
  /** The style sheet folds most controls away until it's pressed. */
  readonly #more = button('More controls', () => this.#toggleControls(), {
    class: 'cluster-more',
    'aria-expanded': 'false',
  });
  readonly #parts: { show(model: ClusterModel): void }[];
  #diagram: SpaceTime | undefined;

  /** @param linkTo the end of the address that leads to the run's current moment */
  constructor(setup: FigureSetup, program: CompiledProgram, linkTo: (run: ClusterRun) => string) {
    const { plan, actions, autoplay, requests, people, question } = setup;
    const news = new News();
    this.#windowMs = systemNamed(plan.about.system).diagramMs;
    this.run = new ClusterRun(program, plan, actions, (text) => news.announce(text));
    this.player = new Player(this.run, {
      moved: () => this.#draw(),
      polled: () => this.#showWords(),
      jumped: () => news.announceState(this.run.model, this.run.now),
      refused: (why) => news.refuse(why),
    });
    const makeLink = async () => {
      // What the reader sees has to be what the link leads to, which is a whole number of ms.
      await this.player.goTo(Math.ceil(this.run.now));
      return linkTo(this.run);
    };
    const messageReader = new MessageReader(plan.about.system, plan.about.session);
    const act = (what: string, args?: string[]) => this.#act(what, args);
    const buttons = [...setup.buttons.map((step) => stepButton(step, act)), this.#more];
    this.#controls = new Controls(this.player, this.run, messageReader, linkButton(makeLink, news), buttons);
    const nodes = new NodeList(act);
    const faults = new ClusterFaults(act, { verify: false });
    const hasClient = Object.keys(requests).length > 0;
    this.#client = hasClient ? CLIENT : undefined;
    const client = hasClient ? [new ClientBox(setup, this.player, this.run)] : [];
    this.#people = people;
    this.#autoplay = autoplay;
    const list = Object.keys(people).length > 0 ? [new PeopleList(act, people)] : [];
    this.#parts = [nodes, ...list, faults, news, ...client];
    this.#results.append(...client.map(({ body }) => body));
    const acts = element('div', { class: 'cluster-acts' }, faults.body);
    const controls = this.#controls.body;
    // If the run goes on by itself, the first thing to do is to break it. Otherwise, it's to watch it.
    const [above, ...below] = autoplay ? [acts, controls, this.#canvas] : [controls, this.#canvas, acts];
    this.body = element(
      'div',
      // mdBook uses single keys to turn pages and to search.
      { class: 'cluster-live ui-parts', onkeydown: (event: Event) => event.stopPropagation() },
      element(
        'p',
        { class: 'cluster-origin' },
        "A simulation of our nodes, inside this page. It doesn't touch yours.",
      ),
      questionOf(question),
      above,
      element(
        'div',
        { class: 'cluster-scene' },
        element('div', {}, this.#ring, news.body),
        this.#results,
        element('div', { class: 'cluster-nodes' }, nodes.body, ...list.map(({ body }) => body)),
      ),
      ...below,
    );
  }

  /** Adds a part, and unfolds all controls for it. It's shown whenever the nodes have been asked what they know. */
  add(part: AddedPart): void {
    this.#toggleControls();
    this.#more.hidden = true;
    this.#parts.push(part);
    this.#results.append(part.verdict);
    this.body.append(part.body);
    part.show();
  }

  /** Call it once the figure is in the page. @param moment where to begin, virtual ms */
  async begin(moment: number): Promise<void> {
    const clients = this.#client ? [this.#client] : Object.keys(this.#people);
    this.#diagram = new SpaceTime(this.#canvas, this.#windowMs, clients);
    // Until then, there's nothing that a reader could run or break.
    this.body.inert = true;
    await this.player.goTo(moment);
    this.body.inert = false;
    // The diagram only notes the colors of another theme. A run that has stopped wouldn't draw it again.
    const theme = new MutationObserver(() => this.#showWords());
    theme.observe(document.documentElement, { attributeFilter: ['class'] });
  }

  /** Lets time pass, if the figure does that without a click. */
  playIfAutomatic(): void {
    if (this.#autoplay) this.player.play();
  }

  #toggleControls(): void {
    this.#more.ariaExpanded = String(this.body.classList.toggle('unfolded'));
  }

  #act(what: string, args: string[] = []): void {
    const leader = latestLeader(this.run.model.nodes)?.name;
    if (what !== 'kill-leader') void this.player.act({ do: what, args });
    else if (leader) void this.player.act({ do: 'kill', args: [leader] });
    // Until time passes, there's nothing to see.
    if (what === 'say') this.player.play();
  }

  /** Draws what moves. */
  #draw(): void {
    const { model, now } = this.run;
    const width = this.#ring.clientWidth;
    this.#ring.innerHTML = sceneSvg(model, {
      now: EPOCH + now,
      client: this.#client,
      people: this.#people,
      width,
    });
    this.#controls.show();
  }

  #showWords(): void {
    const { model, now } = this.run;
    for (const part of this.#parts) part.show(model);
    this.#diagram?.draw(model, EPOCH + now);
  }
}

/** @param step `isolate node3` */
function stepButton(step: string, act: OnFault): HTMLElement {
  const [what = '', ...args] = step.split(' ');
  return button(
    step.replace(/^./, (letter) => letter.toUpperCase()),
    () => act(what, args),
    { class: 'cluster-asked' },
  );
}

/** @param html from the figure's script */
function questionOf(html: string): HTMLElement {
  const question = element('p', { class: 'cluster-question' });
  question.innerHTML = html;
  return question;
}
