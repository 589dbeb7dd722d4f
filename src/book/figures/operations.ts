import { drawExplanation, layOut } from '../../verify/linearizability/draw.ts';
import type { Bar } from '../../verify/linearizability/explain.ts';
import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { figureData, figureHtml } from '../../web/drawing/figure.ts';
import type { Directive, Use } from '../directives/directive.ts';
import { laneHtml } from './lanes.ts';

/** The width of the drawing in the terminal, in columns. */
const WIDTH = 80;

/**
 * Draws operations as bars from call to response, like the ones that `dsc verify` prints. `!` marks the
 * response that can't be right. If no response is marked, a dot in the middle of each bar shows when the
 * operation took effect.
 *
 * ```
 * {{#operations The caption.
 * Ann | put x=7    | 0 30
 * Ben | get x -> 4 | 5 15 !
 * }}
 * ```
 */
export const operations: Directive = {
  html(use) {
    const { caption, bars } = operationsOf(use);
    const { places, spans } = layOut(bars);
    const isExplained = bars.every(({ role }) => role !== 'last');
    const rows = bars.map(({ client, words, called, returned = called, role }, at) => {
      const kind = isExplained ? `${role} instant` : role;
      const bar = { from: places.get(called)!, to: places.get(returned)!, kind, text: '', about: spans[at]! };
      const names = `<th scope="row">${escapeHtml(client)}</th><td>${escapeHtml(words)}</td>`;
      return `<tr>${names}<td class="plot">${laneHtml([bar])}</td></tr>`;
    });
    return figureHtml(`<table class="lanes"><tbody>${rows.join('\n')}</tbody></table>`, caption);
  },
  terminal(use) {
    const { caption, bars } = operationsOf(use);
    return [caption, '', '```text', drawExplanation({ bars }, WIDTH), '```'].join('\n');
  },
};

function operationsOf({ argument, report }: Use): { caption: string; bars: Bar[] } {
  const { caption, rows } = figureData(argument);
  const bars = rows.map(([client = '', words = '', span = '']): Bar => {
    const [called, returned] = span.split(' ').map(Number);
    if (!(called! < returned!))
      report(`"${span}" must be the time of the call, and then the time of its response`);
    return {
      client,
      words,
      called: called ?? 0,
      returned: returned ?? 0,
      role: span.endsWith('!') ? 'last' : 'contradiction',
    };
  });
  return { caption, bars };
}
