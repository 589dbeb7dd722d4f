import { escapeHtml } from '../../web/drawing/escape-html.ts';

/** A period on a time axis. */
export interface Stretch {
  /** From 0 to 1. */
  from: number;
  to: number;
  /** Its CSS classes. */
  kind: string;
  text: string;
  /** The text with its times, for readers who can't see where the bar begins and ends. */
  about: string;
}

/** Draws periods as bars, side by side. */
export function laneHtml(stretches: readonly Stretch[]): string {
  const bars = stretches.map(({ from, to, kind, text, about }) => {
    const style = `left:${percent(from)};width:${percent(to - from)}`;
    const shown = text && `<span aria-hidden="true">${escapeHtml(text)}</span>`;
    return `<li class="bar ${kind}" style="${style}">${shown}<span class="unseen">${escapeHtml(about)}</span></li>`;
  });
  return `<ul class="lane">${bars.join('')}</ul>`;
}

/** @param share from 0 to 1 */
export function percent(share: number): string {
  return `${Number((share * 100).toFixed(2))}%`;
}
