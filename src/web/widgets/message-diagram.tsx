import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { SpaceTime } from './space-time.ts';

interface Props {
  model: ClusterModel;
  /** The time at the right edge, epoch ms. */
  now: number;
  /** How much of the past it shows, ms. */
  windowMs: number;
  /** Those that have a line even while they say nothing. */
  clients: readonly string[];
  /** For readers who can't see it. */
  label: string;
}

/** The latest messages, as a space-time diagram. It's drawn from scratch each time, so use it with `useMemo`. */
export function MessageDiagram({ model, now, windowMs, clients, label }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => new SpaceTime(canvas.current!, windowMs, clients).draw(model, now));
  return <canvas ref={canvas} role="img" aria-label={label} />;
}
