import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { latestLeader } from '../../systems/probe.ts';
import { hasLeaders } from '../../systems/systems.ts';
import { Button } from './button.tsx';

/** Runs `verify`, or injects a fault, with the same arguments as `dsc chaos`. */
export type OnFault = (what: string, args?: string[]) => void;

interface Props {
  model: ClusterModel;
  act: OnFault;
  /** Other buttons, which come first. */
  children?: ComponentChildren;
}

/** Buttons for the whole cluster (kill the leader, heal), and forms for partitions, loss, and delays. */
export function ClusterFaults({ model: { cluster, nodes }, act, children }: Props) {
  const hasElections = cluster && hasLeaders(cluster.system, cluster.session);
  const sides = useRef<HTMLSpanElement>(null);
  const loss = useRef<HTMLInputElement>(null);
  const delay = useRef<HTMLInputElement>(null);
  const partition = () => {
    const boxes = [...sides.current!.querySelectorAll('input')];
    const side = (checked: boolean) =>
      boxes.filter((box) => box.checked === checked).map(({ value }) => value);
    act('partition', [side(true).join(','), side(false).join(',')].filter(Boolean));
  };
  return (
    <div class="ui-controls">
      <div class="ui-row">
        {children}
        {hasElections && (
          <Button
            class="ui-kill-leader"
            aria-disabled={!latestLeader(nodes)}
            onClick={() => act('kill-leader')}
          >
            Kill the leader
          </Button>
        )}
        <Button onClick={() => act('heal')}>Heal</Button>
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
            <Button onClick={partition}>Partition</Button>
          </div>
        </fieldset>
        <fieldset>
          <legend>All messages</legend>
          <div class="ui-row">
            <label>
              <input type="number" min={0} defaultValue="30" aria-label="Loss, percent" ref={loss} /> %
            </label>
            <Button onClick={() => act('loss', [`${loss.current!.value}%`])}>Lose</Button>
            <label>
              <input type="number" min={0} defaultValue="500" aria-label="Delay, milliseconds" ref={delay} />{' '}
              ms
            </label>
            <Button onClick={() => act('delay', [`${delay.current!.value}ms`])}>Delay</Button>
          </div>
        </fieldset>
      </details>
    </div>
  );
}
