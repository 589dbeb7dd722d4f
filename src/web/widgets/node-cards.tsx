import {
  type ClusterModel,
  type NodeFault,
  possibleFaults,
  stateWords,
} from '../../observe/model/cluster-model.ts';
import { areWired, isBroken, signOf } from '../../observe/model/node-sign.ts';
import type { NodeView } from '../../observe/model/node-view.ts';
import type { Logs } from '../../systems/display.ts';
import { logHtml } from '../drawing/logs.ts';
import { FaultButton } from './button.tsx';
import { Card } from './card.tsx';
import type { OnFault } from './cluster-faults.tsx';
import { Html } from './html.tsx';

const FAULTS: Record<NodeFault, string> = {
  restart: 'Restart',
  resume: 'Resume',
  kill: 'Kill',
  pause: 'Pause',
  isolate: 'Isolate',
};

/** The nodes on a wire, each with the buttons for its faults, and perhaps its log. */
export function NodeCards({
  model,
  act,
  logs,
}: {
  model: ClusterModel;
  act: OnFault;
  logs?: Logs | undefined;
}) {
  const cards = model.nodes.map((node, at) => {
    const { name } = node;
    const possible: string[] = possibleFaults(model, node);
    const buttons = Object.entries(FAULTS).map(([fault, label]) => (
      <FaultButton
        data-fault={fault}
        aria-label={`${label} ${name}`}
        hidden={!possible.includes(fault)}
        onPress={() => act(fault, [name])}
      >
        {label}
      </FaultButton>
    ));
    const sign = signOf(node, model.faults);
    const wire = wireOf(node, model.nodes[at + 1], model);
    const log = logs?.byOwner.get(name);
    return (
      <Card
        key={name}
        name={name}
        sign={sign}
        state={stateWords(node)}
        details={detailsOf(node)}
        wire={wire}
        buttons={buttons}
      >
        {log && <Html class="cluster-screen" html={logHtml(log)} />}
      </Card>
    );
  });
  return <ul class="ui-nodes">{cards}</ul>;
}

function wireOf(node: NodeView, next: NodeView | undefined, { cluster, faults }: ClusterModel): string {
  if (!next || !areWired(node, next, cluster)) return '';
  return isBroken(node, next, faults) ? 'wired broken' : 'wired';
}

/** What the node says about itself: `leader · term 5 · commitIndex 7`. */
function detailsOf({ status, role, term, more = [] }: NodeView): string {
  if (status !== 'running') return '';
  return [role, term !== undefined && `term ${term}`, ...more].filter(Boolean).join(' · ');
}
