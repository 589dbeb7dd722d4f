import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { violationsIn } from '../../observe/model/violations.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import { badStep, CLIENT } from '../../scenario/step.ts';
import { EPOCH } from '../../simulator/world/clock.ts';
import { systemNamed } from '../../systems/systems.ts';
import { describe } from '../drawing/ring.ts';
import { sceneSvg } from '../drawing/scene.ts';
import type { Announcer } from '../widgets/announcer.ts';
import { BrokenRules } from '../widgets/broken-rules.tsx';
import { Button, FaultButton } from '../widgets/button.tsx';
import { ClusterFaults, type OnFault } from '../widgets/cluster-faults.tsx';
import { useChanges, useWidth } from '../widgets/hooks.ts';
import { Html } from '../widgets/html.tsx';
import { MessageDiagram } from '../widgets/message-diagram.tsx';
import { Problem } from '../widgets/problem.tsx';
import { ClientBox } from './client-box.tsx';
import { Controls, LinkButton } from './controls.tsx';
import type { FigureSetup } from './figure-setup.ts';
import { NodeList } from './node-list.tsx';
import type { PageIncident } from './page-incident.ts';
import { PeopleList } from './people-list.tsx';
import { Player } from './player.ts';
import { fragmentOf, lastMessage } from './shared-moment.ts';

const DIAGRAM_LABEL = 'The latest messages between the nodes, as a diagram';

/** Where the reader has done something. If it can't be done, that's where the figure says why. */
type Place = 'controls' | 'scene' | 'faults' | 'box';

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
  /** It's shown until the next action, or until the faults change. */
  const [refusal, setRefusal] = useState<{ place: Place; why: string; faults: number }>();
  const refuse = (place: Place, why: string) => setRefusal({ place, why, faults: run.model.faults.length });
  const { player, polls, redraw } = usePlayer(props);
  // The style sheet folds most controls away at first.
  const [isUnfolded, setUnfolded] = useState(incident !== undefined);
  const [scene, width] = useWidth();
  const client = Object.keys(setup.requests).length > 0 ? CLIENT : undefined;
  const scenario = incident?.scenarioOf(setup, run) ?? '';
  /** Once it's there, the button stays, so that it keeps the focus. */
  const offersStart = useRef(false);
  offersStart.current ||= player.ownActions.length > 0;
  useCaption(figure, run.now >= player.end, player.end > (setup.end ?? Number.POSITIVE_INFINITY));

  const fragment = () =>
    fragmentOf(figure.id, {
      seed: plan.seed,
      at: Math.ceil(run.now),
      actions: player.ownActions,
      after: lastMessage(run.model),
    });
  const isLinked = () => location.hash.startsWith(`#${figure.id}&`);
  /** Someone else's link doesn't replace the reader's own steps until they take one. */
  const stepsBy = useRef<'link' | 'reader'>(isLinked() ? 'link' : 'reader');
  useLayoutEffect(() => {
    if (offersStart.current && stepsBy.current === 'reader') incident?.saveSteps(figure.id, fragment());
  }, [polls]);
  /** A link to an earlier moment mustn't come back with a reload. */
  const dropLink = () => isLinked() && history.replaceState(null, '', `#${figure.id}`);
  const change = async (place: Place, task: () => Promise<void>) => {
    const why = await player.change(async () => {
      await task();
      stepsBy.current = 'reader';
      dropLink();
    });
    refuse(place, why);
    return why === '';
  };
  const actAt =
    (place: Place): OnFault =>
    async (what, args = []) => {
      const isDone = await change(place, async () => {
        if (what === 'heal') expectFaultToHeal(run.model);
        await run.act({ do: what, args });
      });
      // Until time passes, there's nothing to see.
      if (isDone && (what === 'say' || what === 'call')) player.play();
    };
  const problemAt = (place: Place) =>
    refusal?.place === place && refusal.faults === model.faults.length && <Problem message={refusal.why} />;
  const startOver = async () => {
    dropLink();
    setRefusal(undefined);
    await player.startOver();
    captionOf(figure)?.removeAttribute('open');
    if (setup.autoplay) player.play();
  };
  const makeLink = async () => {
    // What the reader sees has to be what the link leads to, which is a whole number of ms.
    await player.goTo(Math.ceil(run.now));
    return fragment();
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
          <NodeList model={model} act={actAt('scene')} />
          {Object.keys(people).length > 0 && (
            <PeopleList model={model} act={actAt('scene')} servers={people} />
          )}
        </div>
      ),
    };
  }, [polls]);
  const acts = (
    <div class="cluster-acts">
      <ClusterFaults model={model} act={actAt('faults')} problem={problemAt('faults')} />
    </div>
  );
  const controls = (
    <Controls
      player={player}
      plan={plan}
      link={
        <LinkButton makeLink={makeLink} announcer={announcer} refuse={(why) => refuse('controls', why)} />
      }
      problem={problemAt('controls')}
    >
      {setup.buttons.map((step) => (
        <StepButton step={step} act={actAt('controls')} />
      ))}
      <Button class={offersStart.current ? '' : 'cluster-extra'} onClick={startOver}>
        Start over
      </Button>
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
  // That the nodes have started isn't news, nor is whatever else happened before the reader came.
  const news = model.marks.findLast(({ at }) => at > EPOCH + run.earliest)?.text;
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
          {problemAt('scene')}
        </div>
        {/* On a phone, these are right below the drawing. */}
        <div class="cluster-results">
          {client && <ClientBox setup={setup} run={run} act={actAt('scene')} />}
          {incident?.verdict.draw(scenario, run, redraw)}
        </div>
        {nodes}
      </div>
      {below}
      {incident && (
        <incident.Form
          id={incident.id}
          scenario={scenario}
          take={(steps) => change('box', () => incident.take(steps, run))}
          problem={problemAt('box')}
        />
      )}
    </div>
  );
}

/** Redraws the figure whenever the run moves. @returns the player, how often it has polled the nodes, and a way to redraw */
function usePlayer({ figure, setup, run, announcer, playsAtOnce }: Props) {
  const [, moved] = useChanges();
  const [polls, polled] = useChanges();
  const jumped = () => announcer.say(`At ${(run.now / 1_000).toFixed(2)} seconds: ${describe(run.model)}`);
  const ended = () => announcer.say('The end');
  const [player] = useState(() => new Player(run, setup, { moved, polled, jumped, ended }));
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
  return { player, polls, redraw: moved };
}

/** Heal must not seem to have done something. @throws UserError that says why it can't */
function expectFaultToHeal({ faults, nodes }: ClusterModel): void {
  if (faults.some(({ kind }) => kind !== 'kill')) return;
  const dead = nodes.find(({ status }) => status === 'exited');
  const advice = dead ? ` It doesn't undo a kill. To bring ${dead.name} back, press its Restart button.` : '';
  throw badStep(`There's nothing for Heal to undo.${advice}`);
}

/**
 * Opens the caption, which `book/look/clusters.js` has folded, once the reader has seen the ending that it tells.
 * @param isUntrue whether the reader has changed the story, which folds it again
 */
function useCaption(figure: HTMLElement, isOver: boolean, isUntrue: boolean): void {
  useLayoutEffect(() => {
    if (isOver || isUntrue) captionOf(figure)?.toggleAttribute('open', isOver);
  }, [isOver, isUntrue]);
}

function captionOf(figure: HTMLElement): Element | null {
  return figure.querySelector('figcaption details');
}

/** On a laptop, the caption opens below the screen. */
function showCaption(figure: HTMLElement): void {
  const caption = captionOf(figure);
  caption?.querySelector('summary')?.focus({ preventScroll: true });
  caption?.scrollIntoView({ block: 'nearest' });
}

/** @param props.step `isolate node3` */
function StepButton({ step, act }: { step: string; act: OnFault }) {
  const [what = '', ...args] = step.split(' ');
  return (
    <FaultButton class="cluster-asked" onPress={() => act(what, args)}>
      {step.replace(/^./, (letter) => letter.toUpperCase())}
    </FaultButton>
  );
}
