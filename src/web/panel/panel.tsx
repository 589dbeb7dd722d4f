import { createPortal } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { withNpx } from '../../observe/model/with-npx.ts';
import { Button } from '../widgets/button.tsx';
import { Problem } from '../widgets/problem.tsx';
import { ClusterView } from './cluster-view.tsx';
import { LastVerdict } from './last-verdict.tsx';
import type { LiveCluster } from './live-cluster.ts';
import { makeRoom, opensByItself, remember, wide } from './panel-layout.ts';
import { useConnection } from './use-connection.ts';

const TITLE = 'Your nodes, live';

/** The panel next to the text, and the button in the book's `menu` that opens and closes it. */
export function Panel({ live, menu }: { live: LiveCluster; menu: HTMLElement }) {
  const { model, announcer, outage } = live;
  const { cluster, code, track, run } = model;
  /** What the reader has done on this page. */
  const [choice, setChoice] = useState<'opened' | 'closed'>();
  const [isWantedAtFirst] = useState(opensByItself);
  const isWanted = choice ? choice === 'opened' : isWantedAtFirst;
  useConnection(live, isWanted);
  // By itself, it opens once there's a cluster, and then it stays open.
  const hasSeenCluster = useRef(false);
  hasSeenCluster.current ||= Boolean(cluster);
  const isOpen = isWanted && (choice === 'opened' || hasSeenCluster.current);

  const title = useRef<HTMLHeadingElement>(null);
  const toggle = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (isOpen || choice) makeRoom(isOpen);
    if (choice) (isOpen ? title : toggle).current!.focus();
  }, [isOpen, choice]);
  const choose = (open: boolean) => {
    remember(open);
    setChoice(open ? 'opened' : 'closed');
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // mdBook uses single keys to turn pages and to search.
    event.stopPropagation();
    if (event.key === 'Escape' && !wide.matches) choose(false);
  };

  const toggleButton = (
    <Button
      ref={toggle}
      id="ui-toggle"
      class="icon-button"
      title="Live cluster"
      aria-expanded={isOpen}
      aria-controls="live-panel"
      onClick={() => choose(!isOpen)}
    >
      <svg viewBox="0 0 18 18" aria-hidden="true">
        <path d="M9 4 3.5 14M9 4l5.5 10M4 14h10" fill="none" stroke-width="1.5" />
        <circle cx="9" cy="4" r="2.6" />
        <circle cx="3.6" cy="14" r="2.6" />
        <circle cx="14.4" cy="14" r="2.6" />
      </svg>
      <span class="ui-hidden">Live cluster</span>
    </Button>
  );
  const name = code.kind === 'yours' ? TITLE : code.title;
  const aboutCode = code.kind === 'yours' ? undefined : withNpx(`${code.what} ${code.next}`);
  return (
    <aside
      id="live-panel"
      class="live-panel ui-parts"
      aria-labelledby="ui-title"
      hidden={!isOpen}
      onKeyDown={onKeyDown}
    >
      {createPortal(toggleButton, menu)}
      <header>
        <div class="ui-title">
          <h2 ref={title} id="ui-title" tabIndex={-1} title={aboutCode}>
            {track ? `${name} (${track})` : name}
          </h2>
          <Button class="ui-close" aria-label="Close the live panel" onClick={() => choose(false)}>
            ×
          </Button>
        </div>
        <p class="ui-about">{summaryOf(live)}</p>
        <LastVerdict run={run} code={code} isSearching={model.isSearching} />
        <p class="ui-news" role="status" ref={announcer.region} />
      </header>
      <Problem message={outage?.message} />
      <ClusterView key={live.key} live={live} />
    </aside>
  );
}

function summaryOf({ model: { cluster, nodes, stopped }, outage, lagMs, pending }: LiveCluster): string {
  if (outage) return "This page can't see your nodes right now.";
  if (cluster === undefined) return 'Looking for your nodes ...';
  if (cluster === null) return withNpx(stopped ?? 'No nodes are running. In a terminal: dsc start');
  // The button for `verify` says so itself.
  const awaited = [...pending].filter((words) => words !== 'verify');
  const running = nodes.filter(({ status }) => status === 'running').length;
  const counted = nodes.length > 0 ? `${running} of ${nodes.length} nodes running · ` : '';
  const behind = lagMs > 1_000 ? ` · ${(lagMs / 1_000).toFixed(1)} s behind` : '';
  const state = awaited.length > 0 ? `${awaited.at(-1)} ...` : cluster.runtime + behind;
  return `Session ${cluster.session} · ${counted}${state}`;
}
