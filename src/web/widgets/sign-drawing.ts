import type { NodeSign } from '../../observe/model/node-sign.ts';

/** The radius of the circle, px. */
export const SIGN_RADIUS = 5;

/** CSS colors. */
export type SignColors = Readonly<Record<'leader' | 'outline' | 'follower' | 'dead' | 'cut', string>>;

/**
 * Draws a node's symbol as it appears in the text: a filled circle for a leader, half-filled for a candidate,
 * and empty for a follower. A dead node is a cross, and one that's cut off has a dashed outline.
 * @param x the center of the symbol, px
 */
export function drawSign(
  context: CanvasRenderingContext2D,
  { role, cut }: NodeSign,
  [x, y]: readonly [number, number],
  colors: SignColors,
): void {
  context.lineWidth = 1.5;
  if (role === 'dead') {
    context.strokeStyle = colors.dead;
    drawCross(context, [x, y], SIGN_RADIUS - 1);
    return;
  }
  if (role !== 'follower') {
    const [from, to] = role === 'candidate' ? [0.5, 1.5] : [0, 2];
    context.fillStyle = colors.leader;
    context.beginPath();
    context.arc(x, y, SIGN_RADIUS, from * Math.PI, to * Math.PI);
    context.fill();
  }
  const outline = role === 'follower' ? colors.follower : colors.outline;
  context.strokeStyle = cut ? colors.cut : outline;
  context.setLineDash(cut ? [3, 2] : []);
  context.beginPath();
  context.arc(x, y, SIGN_RADIUS, 0, 2 * Math.PI);
  context.stroke();
  context.setLineDash([]);
}

/** @param size from its center to each side, px */
export function drawCross(
  context: CanvasRenderingContext2D,
  [x, y]: readonly [number, number],
  size: number,
): void {
  context.beginPath();
  context.moveTo(x - size, y - size);
  context.lineTo(x + size, y + size);
  context.moveTo(x - size, y + size);
  context.lineTo(x + size, y - size);
  context.stroke();
}
