import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { NodeSign } from '../../observe/model/node-sign.ts';

interface Props {
  name: string;
  sign: NodeSign;
  /** A word or two, such as `paused`. */
  state: string;
  /** What it says about itself: `leader · term 5`. */
  details?: string;
  /** The class of the wire to the next card. */
  wire?: string;
  /** Those that can't be used right now are hidden. */
  buttons: ComponentChildren;
  /** They go below the rest. */
  children?: ComponentChildren;
}

/** Only these get the focus by themselves, so that a second Enter never injects another fault. */
const UNDO_BUTTON = ':is([data-fault=restart], [data-fault=resume]):not([hidden])';

/** A node or a person in a list, with its symbol, its state in words, and buttons for what can be done to it. */
export function Card({ name, sign, state, details, wire = '', buttons, children }: Props) {
  const row = useRef<HTMLDivElement>(null);
  // A browser can take the focus away as soon as its button is hidden, so this looks before the redraw.
  const focused = document.activeElement;
  useLayoutEffect(() => {
    const hasLostFocus = row.current!.contains(focused) && focused?.hasAttribute('hidden');
    if (hasLostFocus) (row.current!.querySelector<HTMLElement>(UNDO_BUTTON) ?? row.current!).focus();
  });
  return (
    <li class={`ui-node ${wire}`}>
      <div class="ui-what" title={details === undefined ? undefined : details || state}>
        <strong class={`role ${sign.role}${sign.cut ? ' cut' : ''}`}>{name}</strong>{' '}
        <span class="ui-state">{state}</span>
        {details !== undefined && <div class="ui-faint ui-details">{details}</div>}
      </div>
      <div class="ui-row" ref={row} role="group" aria-label={name} tabIndex={-1}>
        {buttons}
      </div>
      {children}
    </li>
  );
}
