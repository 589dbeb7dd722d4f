import { useEffect, useLayoutEffect } from 'preact/hooks';
import { useChanges } from '../widgets/hooks.ts';
import type { LiveCluster } from './live-cluster.ts';

/** How often a component is redrawn, ms. That's smooth enough, and leaves CPU time for the cluster. */
const FRAME_MS = 200;

/** Connects and redraws only while a component can be seen, so that it doesn't slow down the cluster for nothing. */
export function useConnection(live: LiveCluster, isWanted: boolean): void {
  const [, redraw] = useChanges();
  useEffect(() => document.addEventListener('visibilitychange', () => redraw()), [redraw]);
  const isVisible = isWanted && !document.hidden;
  useLayoutEffect(() => {
    if (!isVisible) return;
    const disconnect = live.connect();
    const frames = setInterval(redraw, FRAME_MS);
    return () => {
      clearInterval(frames);
      disconnect();
    };
  }, [live, isVisible, redraw]);
}
