import { useMemo, useState } from 'preact/hooks';
import { showsInState } from '../../observe/model/cluster-model.ts';
import type { Cluster } from '../../observe/model/events.ts';
import { unwrittenWords } from '../../observe/model/unwritten.ts';
import { violationsIn } from '../../observe/model/violations.ts';
import { checksTitle } from '../../observe/model/workspace-model.ts';
import { CLIENT } from '../../systems/events.ts';
import { systemNamed } from '../../systems/systems.ts';
import { slowLegsAt } from '../drawing/legs.ts';
import { ringSvg } from '../drawing/ring.ts';
import { BrokenRules } from '../widgets/broken-rules.tsx';
import { Button } from '../widgets/button.tsx';
import { ClusterFaults } from '../widgets/cluster-faults.tsx';
import { Html } from '../widgets/html.tsx';
import { MessageDiagram } from '../widgets/message-diagram.tsx';
import { NodeCards } from '../widgets/node-cards.tsx';
import { Problem } from '../widgets/problem.tsx';
import { SystemSection } from '../widgets/system-section.tsx';
import { CheckList } from './check-list.tsx';
import { HashRing } from './hash-ring.tsx';
import type { LiveCluster } from './live-cluster.ts';
import { LogTail } from './log-tail.tsx';
import { MessageList, WINDOW_MS } from './message-list.tsx';

/** How often the drawings move for readers who prefer reduced motion, ms. */
const CALM_FRAME_MS = 1_000;
/** How often the table and the lists are redrawn, ms. Live nodes aren't polled more often. */
const LISTS_MS = 400;
/** The size of the nodes' drawing before it's scaled, px. It leaves room for the table on a laptop's screen. */
const RING = { width: 424, height: 228 };
/** In that height, four circles keep apart. Each further one needs this much more, px. */
const HEIGHT_PER_NODE = 36;
/** How far the drawings lag behind the present, ms, because newer events might not have arrived yet. */
const BEHIND_MS = 500;
const DIAGRAM = {
  windowMs: WINDOW_MS,
  clients: [CLIENT],
  label: 'Messages between the nodes, as an animated diagram',
};

const calm = window.matchMedia('(prefers-reduced-motion: reduce)');

/** The body of the panel: the faults, the nodes, their messages, the checks, and the log. */
export function ClusterView({ live }: { live: LiveCluster }) {
  const { model, act, now, failure, pending } = live;
  const { cluster, view, run } = model;
  const violations = violationsIn(model);
  const [pausedAt, setPausedAt] = useState<number>();
  const drawnAt = (calm.matches ? now - (now % CALM_FRAME_MS) : now) - BEHIND_MS;
  // Each drawing stands still while its time does.
  const ring = useMemo(() => {
    const legs = calm.matches ? [] : slowLegsAt(model.messages, drawnAt);
    const height = RING.height + HEIGHT_PER_NODE * Math.max(0, model.nodes.length - 4);
    return model.nodes.length > 0 ? ringSvg(model, { now: drawnAt, legs, violations, ...RING, height }) : '';
  }, [drawnAt]);
  const diagramAt = pausedAt ?? drawnAt;
  const diagram = useMemo(() => <MessageDiagram model={model} now={diagramAt} {...DIAGRAM} />, [diagramAt]);
  const lists = useMemo(
    () => ({
      system: view && [<SystemSection view={view} violations={violations} />, <HashRing view={view} />],
      messages: <MessageList model={model} now={now} />,
      log: <LogTail model={model} />,
    }),
    [Math.floor(now / LISTS_MS)],
  );
  const isPaused = pausedAt !== undefined;
  const isVerifying = run?.verdict === 'running' || pending.has('verify');
  const problem = failure && <Problem message={failure.error.message} code={failure.error.details.code} />;
  const isOfNode = model.nodes.some(({ name }) => name === failure?.args.join());
  const inForce = model.faults.filter((fault) => !showsInState(fault));
  return (
    <div hidden={!cluster}>
      <ClusterFaults model={model} act={act} problem={!isOfNode && problem}>
        <Button class="ui-main" aria-disabled={isVerifying} onClick={() => isVerifying || act('verify')}>
          {isVerifying ? 'Verifying ...' : 'Verify'}
        </Button>
      </ClusterFaults>
      <h3 class="ui-hidden">Nodes</h3>
      <Html class="cluster-drawing" html={ring} />
      <NodeCards model={model} act={act} />
      {isOfNode && problem}
      <ul class="ui-in-force" aria-label="Faults in force">
        {inForce.map(({ id, what }) => (
          <li key={id}>⚡ {what}</li>
        ))}
      </ul>
      <p class="ui-unwritten">{unwrittenWords(model, now)}</p>
      <BrokenRules violations={violations} />
      {lists.system}
      {view && model.viewAge && <p class="ui-faint">{model.viewAge}</p>}
      <section>
        <h3>Messages</h3>
        {diagram}
        {cluster && <Legend {...cluster} />}
        <div class="ui-row">
          <Button aria-pressed={isPaused} onClick={() => setPausedAt(isPaused ? undefined : drawnAt)}>
            Pause the diagram
          </Button>
          {isPaused && <b>It's paused, but the nodes go on.</b>}
        </div>
        {lists.messages}
      </section>
      <section>
        <h3>{checksTitle(model.code)}</h3>
        <CheckList run={run} />
      </section>
      <section>
        <h3>Log</h3>
        {lists.log}
      </section>
    </div>
  );
}

function Legend({ system, session }: Cluster) {
  const roles = systemNamed(system).roles(session);
  return (
    <p class="ui-faint ui-legend">
      {roles.map((role) => (
        <span class={`role ${role}`}>{role}</span>
      ))}
      {roles.length === 0 && <span class="role follower">running</span>}
      <span class="role dead">dead</span>
      <span class="role cut">isolated, paused, or silent</span>
      <span>solid line: request</span>
      <span>faint: routine</span>
      <span>dashed: response</span>
      <span>cross: lost</span>
    </p>
  );
}
