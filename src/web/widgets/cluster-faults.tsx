import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { latestLeader } from '../../systems/probe.ts';
import { hasLeaders } from '../../systems/systems.ts';
import { FaultButton } from './button.tsx';
import { Problem } from './problem.tsx';

/** Runs `verify`, or injects a fault, with the same arguments as `dsc chaos`. */
export type OnFault = (what: string, args?: string[]) => void;

/** Ten minutes. */
const MAX_DELAY_MS = 600_000;

interface Props {
  model: ClusterModel;
  act: OnFault;
  /** Other buttons, which come first. */
  children?: ComponentChildren;
  /** Why the last of these buttons didn't work. */
  problem: ComponentChildren;
}

/** Buttons for the whole cluster (kill the leader, heal), and forms for partitions, loss, and delays. */
export function ClusterFaults({ model: { cluster, nodes }, act, children, problem }: Props) {
  const hasElections = cluster && hasLeaders(cluster.system, cluster.session);
  const sides = useRef<HTMLSpanElement>(null);
  const loss = useRef<HTMLInputElement>(null);
  const delay = useRef<HTMLInputElement>(null);
  const leader = latestLeader(nodes)?.name;
  /** Why the last button didn't even try. */
  const [refusal, refuse] = useState('');
  useLayoutEffect(() => refuse(''), [leader]);
  const inject: OnFault = (what, args) => {
    refuse('');
    act(what, args);
  };
  // With its name, a second press can't hit its successor.
  const killLeader = () => (leader ? inject('kill', [leader]) : refuse('No node leads right now.'));
  const partition = () => {
    const boxes = [...sides.current!.querySelectorAll('input')];
    const side = (checked: boolean) =>
      boxes.filter((box) => box.checked === checked).map(({ value }) => value);
    const groups = [side(true).join(','), side(false).join(',')];
    if (groups.includes('')) refuse('There must be nodes on both sides.');
    else inject('partition', groups);
  };
  /** The browser says what's wrong with a number, at its field. */
  const injectAmount = (what: string, field: HTMLInputElement, unit: string) =>
    field.reportValidity() && inject(what, [field.valueAsNumber + unit]);
  return (
    <div class="ui-controls">
      <div class="ui-row">
        {children}
        {hasElections && (
          <FaultButton class="ui-kill-leader" aria-disabled={!leader} onPress={killLeader}>
            Kill the leader
          </FaultButton>
        )}
        <FaultButton onPress={() => inject('heal')}>Heal</FaultButton>
      </div>
      <details>
        <summary>More faults</summary>
        <fieldset>
          <legend>Partition: these nodes on one side</legend>
          <div class="ui-row">
            <span class="ui-row" ref={sides}>
              {nodes.map(({ name }) => (
                <label key={name}>
                  <input type="checkbox" value={name} /> {name}
                </label>
              ))}
            </span>
            <FaultButton onPress={partition}>Partition</FaultButton>
          </div>
        </fieldset>
        <fieldset>
          <legend>All messages</legend>
          <div class="ui-row">
            <label>
              <input
                type="number"
                required
                min={0}
                max={100}
                defaultValue="30"
                aria-label="Loss, percent"
                ref={loss}
              />{' '}
              %
            </label>
            <FaultButton onPress={() => injectAmount('loss', loss.current!, '%')}>Lose</FaultButton>
            <label>
              <input
                type="number"
                required
                min={0}
                max={MAX_DELAY_MS}
                defaultValue="500"
                aria-label="Delay, milliseconds"
                ref={delay}
              />{' '}
              ms
            </label>
            <FaultButton onPress={() => injectAmount('delay', delay.current!, 'ms')}>Delay</FaultButton>
          </div>
        </fieldset>
      </details>
      {refusal ? <Problem message={refusal} /> : problem}
    </div>
  );
}
