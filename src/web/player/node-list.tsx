import { type ClusterModel, showsInState } from '../../observe/model/cluster-model.ts';
import { violationsIn } from '../../observe/model/violations.ts';
import { systemOf } from '../../systems/systems.ts';
import { keyRingHtml } from '../drawing/hash-ring.ts';
import { logLegendHtml, logsIn } from '../drawing/logs.ts';
import { peopleIn } from '../drawing/people.ts';
import type { OnFault } from '../widgets/cluster-faults.tsx';
import { useWidth } from '../widgets/hooks.ts';
import { Html } from '../widgets/html.tsx';
import { NodeCards } from '../widgets/node-cards.tsx';
import { SystemSection } from '../widgets/system-section.tsx';

/** The room for the wire, left of the logs. */
const WIRE_PX = 26;

/** The nodes with their faults, and what matters in their system: each node's log, a ring, or a table. */
export function NodeList({ model, act }: { model: ClusterModel; act: OnFault }) {
  const { view, faults } = model;
  const [ref, width] = useWidth();
  const inForce = faults.flatMap((fault) => (showsInState(fault) ? [] : fault.what)).join('; ');
  const violations = violationsIn(model);
  const logs = logsIn(model, width - WIRE_PX, violations);
  const ring = view && systemOf(view).ring?.(view);
  // If there are people, the legend is below their logs.
  const hasLegend = logs && logs.byOwner.size > 0 && peopleIn(model).length === 0;
  return (
    <div class="cluster-nodes" ref={ref}>
      {ring && <Html html={keyRingHtml(ring)} />}
      <NodeCards model={model} act={act} logs={logs} />
      <p class="cluster-faults">{inForce && `Faults: ${inForce}`}</p>
      {hasLegend && <Html html={logLegendHtml(logs)} />}
      {view && !logs && !ring && <SystemSection view={view} violations={violations} />}
    </div>
  );
}
