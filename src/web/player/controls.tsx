import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { RunPlan } from '../../observe/playback/observer.ts';
import type { Announcer } from '../widgets/announcer.ts';
import { Button } from '../widgets/button.tsx';
import type { Player, Speed } from './player.ts';
import { TimeSlider } from './time-slider.tsx';

const SPEEDS: readonly (readonly [name: string, speed: Speed])[] = [
  ['automatic', 'auto'],
  ['slow motion', 0.03],
  ['real time', 1],
  ['10 times faster', 10],
  ['as fast as possible', 1_000],
];

/** How long the button says that the link was copied, ms. */
const COPIED_MS = 2_000;

interface Props {
  player: Player;
  plan: RunPlan;
  /** A button that copies a link to the moment. */
  link: ComponentChildren;
  /** Buttons that go next to Run and Step, and aren't folded away either. */
  children: ComponentChildren;
  /** Why one of the buttons didn't work. */
  problem: ComponentChildren;
}

/** Run, pause, step, go back, and choose a speed or a moment. */
export function Controls({ player, plan, link, children, problem }: Props) {
  return (
    <div class="cluster-controls" role="group" aria-label="Time">
      <Button class="ui-main" onClick={() => (player.isPlaying ? player.pause() : player.play())}>
        {player.isPlaying ? 'Pause' : 'Run'}
      </Button>
      <Button onClick={() => player.step()}>Step</Button>
      {children}
      <Button class="cluster-extra" onClick={() => player.stepBack()}>
        Back
      </Button>
      <label class="cluster-extra">
        Speed{' '}
        <select onChange={({ currentTarget }) => (player.speed = SPEEDS[currentTarget.selectedIndex]![1])}>
          {SPEEDS.map(([name]) => (
            <option>{name}</option>
          ))}
        </select>
      </label>
      <span class="cluster-extra">{link}</span>
      <span class="cluster-clock">{`${(player.run.now / 1_000).toFixed(3)} s`}</span>
      {problem}
      <TimeSlider player={player} plan={plan} />
    </div>
  );
}

interface LinkProps {
  /** Returns the part of the link after the `#`. */
  makeLink(): Promise<string>;
  announcer: Announcer;
  refuse(why: string): void;
}

/** Copies a link to the moment that the figure shows, and puts it into the address bar. */
export function LinkButton({ makeLink, announcer, refuse }: LinkProps) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    history.replaceState(null, '', `#${await makeLink()}`);
    try {
      await navigator.clipboard.writeText(location.href);
      announcer.say('The link to this moment was copied');
      setCopied(true);
      setTimeout(() => setCopied(false), COPIED_MS);
    } catch {
      refuse("Your browser didn't copy the link. You can copy it from the address bar.");
    }
  };
  return <Button onClick={copy}>{isCopied ? 'Copied' : 'Copy link'}</Button>;
}
