import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { violationsIn } from '../../observe/model/violations.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import { CLIENT } from '../../scenario/step.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import { latestLeader } from '../../systems/probe.ts';
import { systemNamed } from '../../systems/systems.ts';
import { describe } from '../drawing/ring.ts';
import { sceneSvg } from '../drawing/scene.ts';
import type { Announcer } from '../widgets/announcer.ts';
import { BrokenRules } from '../widgets/broken-rules.tsx';
import { Button } from '../widgets/button.tsx';
import { ClusterFaults, type OnFault } from '../widgets/cluster-faults.tsx';
import { useChanges, useWidth } from '../widgets/hooks.ts';
import { Html } from '../widgets/html.tsx';
import { MessageDiagram } from '../widgets/message-diagram.tsx';
import { ClientBox } from './client-box.tsx';
import { Controls, LinkButton } from './controls.tsx';
import type { FigureSetup } from './figure-setup.ts';
import { IncidentForm, IncidentVerdict, type PageIncident } from './incident-form.tsx';
import { NodeList } from './node-list.tsx';
import { PeopleList } from './people-list.tsx';
import { Player } from './player.ts';
import { scenarioOf } from './reader-scenario.ts';
import { fragmentOf, lastMessage } from './shared-moment.ts';

const DIAGRAM_LABEL = 'The latest messages between the nodes, as a diagram';

interface Props {
  /** The element that it's in. */
  figure: HTMLElement;
  setup: FigureSetup;
  /** It's at the moment where the reader begins. */
  run: ClusterRun;
  /** It gets the run's news. */
  announcer: Announcer;
  incident: PageIncident | undefined;
  playsAtOnce: boolean;
}

/** A cluster that runs in the page, with everything that a reader can see and do. */
export function ClusterFigure(props: Props) {
  const { figure, setup, run, announcer, incident } = props;
  const { plan, people } = setup;
  const { model } = run;
  const now = EPOCH + run.now;
  const violations = violationsIn(model);
  /** Why the reader's last action couldn't be done. */
  const [refusal, refuse] = useState('');
  const { player, polls } = usePlayer(props, refuse);
  // The style sheet folds most controls away at first.
  const [isUnfolded, setUnfolded] = useState(incident !== undefined);
  const [scene, width] = useWidth();
  const client = Object.keys(setup.requests).length > 0 ? CLIENT : undefined;
  const scenario = incident ? scenarioOf(setup, run) : '';
  useCaption(figure, run.now >= (setup.end ?? Number.POSITIVE_INFINITY));

  const act: OnFault = (what, args = []) => {
    const leader = latestLeader(run.model.nodes)?.name;
    if (what !== 'kill-leader') void player.act({ do: what, args });
    else if (leader) void player.act({ do: 'kill', args: [leader] });
    // Until time passes, there's nothing to see.
    if (what === 'say') player.play();
  };
  const makeLink = async () => {
    // What the reader sees has to be what the link leads to, which is a whole number of ms.
    await player.goTo(Math.ceil(run.now));
    const actions = run.actions.filter((action) => !setup.actions.includes(action));
    return fragmentOf(figure.id, { seed: plan.seed, at: run.now, actions, after: lastMessage(run.model) });
  };

  // These show what the nodes know, so they aren't redrawn in each frame, but only after the nodes have been asked.
  const { diagram, nodes } = useMemo(() => {
    const clients = client ? [client] : Object.keys(people);
    const windowMs = systemNamed(plan.about.system).diagramMs;
    return {
      diagram: (
        <MessageDiagram model={model} now={now} windowMs={windowMs} clients={clients} label={DIAGRAM_LABEL} />
      ),
      nodes: (
        <div class="cluster-nodes">
          <NodeList model={model} act={act} />
          {Object.keys(people).length > 0 && <PeopleList model={model} act={act} servers={people} />}
        </div>
      ),
    };
  }, [polls]);
  const acts = (
    <div class="cluster-acts">
      <ClusterFaults model={model} act={act} />
    </div>
  );
  const controls = (
    <Controls
      player={player}
      plan={plan}
      link={<LinkButton makeLink={makeLink} announcer={announcer} refuse={refuse} />}
    >
      {setup.buttons.map((step) => (
        <StepButton step={step} act={act} />
      ))}
      {!incident && (
        <Button class="cluster-more" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          More controls
        </Button>
      )}
      {player.hasEnded && (
        <Button class="cluster-end" onClick={() => showCaption(figure)}>
          The end. Read what happened
        </Button>
      )}
    </Controls>
  );
  // If the run goes on by itself, the first thing to do is to break it. Otherwise, it's to watch it.
  const [above, ...below] = setup.autoplay ? [acts, controls, diagram] : [controls, diagram, acts];
  // That the nodes have started isn't news.
  const news = model.marks.findLast(({ at }) => at > EPOCH)?.text;
  return (
    // mdBook uses single keys to turn pages and to search.
    <div
      class={`cluster-live ui-parts${isUnfolded ? ' unfolded' : ''}`}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <p class="cluster-origin">A simulation of our nodes, inside this page. It doesn't touch yours.</p>
      <p class="cluster-question" dangerouslySetInnerHTML={{ __html: setup.question }} />
      {above}
      <div class="cluster-scene">
        <div>
          <Html
            ref={scene}
            class="cluster-drawing"
            html={sceneSvg(model, { now, client, people, width, violations })}
          />
          <p class="cluster-news" aria-hidden="true">
            {news}
          </p>
          <BrokenRules violations={violations} timeWords={(at) => `${((at - EPOCH) / 1_000).toFixed(3)} s`} />
          <p class="ui-hidden" role="status" ref={announcer.region} />
          <p class="ui-problem" role="alert">
            {refusal}
          </p>
        </div>
        {/* On a phone, these are right below the drawing. */}
        <div class="cluster-results">
          {client && <ClientBox setup={setup} player={player} />}
          {incident && <IncidentVerdict incident={incident} scenario={scenario} />}
        </div>
        {nodes}
      </div>
      {below}
      {incident && <IncidentForm scenario={scenario} player={player} />}
    </div>
  );
}

/** Redraws the figure whenever the run moves. @returns the player, and how often it has asked the nodes what they know */
function usePlayer({ figure, setup, run, announcer, playsAtOnce }: Props, refused: (why: string) => void) {
  const [, moved] = useChanges();
  const [polls, polled] = useChanges();
  const jumped = () => announcer.say(`At ${(run.now / 1_000).toFixed(2)} seconds: ${describe(run.model)}`);
  const ended = () => announcer.say('The end');
  const [player] = useState(() => new Player(run, setup.end, { moved, polled, jumped, refused, ended }));
  useLayoutEffect(() => {
    // A busy page gets several changes at once.
    new IntersectionObserver((entries) => (player.isVisible = entries.at(-1)!.isIntersecting)).observe(
      figure,
    );
    // A run that has stopped wouldn't draw its diagram in the colors of another theme.
    new MutationObserver(() => polled()).observe(document.documentElement, { attributeFilter: ['class'] });
    jumped();
    if (playsAtOnce) player.play();
  }, []);
  return { player, polls };
}

/** Opens the caption, which `book/look/clusters.js` has folded, once the reader has seen the ending that it tells. */
function useCaption(figure: HTMLElement, isOver: boolean): void {
  useLayoutEffect(() => {
    if (isOver) figure.querySelector('figcaption details')?.setAttribute('open', '');
  }, [isOver]);
}

/** On a laptop, the caption opens below the screen. */
function showCaption(figure: HTMLElement): void {
  const caption = figure.querySelector('figcaption details');
  caption?.querySelector('summary')?.focus({ preventScroll: true });
  caption?.scrollIntoView({ block: 'nearest' });
}

/** @param props.step `isolate node3` */
function StepButton({ step, act }: { step: string; act: OnFault }) {
  const [what = '', ...args] = step.split(' ');
  return (
    <Button class="cluster-asked" onClick={() => act(what, args)}>
      {step.replace(/^./, (letter) => letter.toUpperCase())}
    </Button>
  );
}
