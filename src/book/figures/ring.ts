import { figureData, figureHtml } from '../../web/drawing/figure.ts';
import { placeOf, type Ring, ringDrawing, ringWords } from '../../web/drawing/hash-ring.ts';
import type { Directive, Use } from '../directives/directive.ts';

/**
 * Draws a hash ring for each line, with one point per node, and an arrow from each key to its owner. Arcs
 * that have changed owners since the previous ring stand out.
 *
 * ```
 * {{#ring The caption.
 * node1 node2 node3 | apple price
 * node1 node2 node3 node4 | price
 * }}
 * ```
 */
export const ring: Directive = {
  html(use) {
    const { caption, rings } = ringsOf(use);
    const drawings = rings.map((each, at) => ringDrawing(each, rings[at - 1]));
    return figureHtml(`<div class="rings">${drawings.join('\n')}</div>`, caption);
  },
  terminal(use) {
    const { caption, rings } = ringsOf(use);
    return [caption, '', ...rings.map((each) => `- ${ringWords(each)}`)].join('\n');
  },
};

function ringsOf({ argument }: Use): { caption: string; rings: Ring[] } {
  const { caption, rows } = figureData(argument);
  const places = (names: string, suffix = '') =>
    names
      .split(/\s+/)
      .filter(Boolean)
      .map((name) => ({ name, at: placeOf(name + suffix) }))
      .sort((a, b) => a.at - b.at);
  return {
    caption,
    rings: rows.map(([nodes = '', keys = '']) => ({ nodes: places(nodes, '#0'), keys: places(keys) })),
  };
}
