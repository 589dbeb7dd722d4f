import { figureData, figureHtml, legendHtml, SIGNS, type Sign } from '../../web/drawing/figure.ts';
import type { Directive, Use } from '../directives/directive.ts';
import { laneHtml, percent } from './lanes.ts';

/** A period in which a node's role and term stay the same. */
interface Period {
  /** Seconds. */
  from: number;
  to: number;
  signs: Sign[];
  /** The node's term, if it matters. */
  term: string;
}

/**
 * The role and term of each node over time, in seconds. The last number in a row is the end of the time axis.
 *
 * ```
 * {{#terms The caption.
 * node1 | 0 leader 1 | 2.1 dead | 9
 * node2 | 0 follower 1 | 3 candidate 2 | 3.1 leader 2 | 9
 * }}
 * ```
 */
export const terms: Directive = {
  html(use) {
    const { caption, nodes, end } = periodsOf(use);
    const rows = nodes.map(({ node, periods }) => {
      const stretches = periods.map((period) => ({
        from: period.from / end,
        to: period.to / end,
        kind: period.signs.join(' '),
        text: textOf(period, end),
        about: wordsOf(period),
      }));
      return `<tr><th scope="row">${node}</th><td class="plot">${laneHtml(stretches)}</td></tr>`;
    });
    const seconds = Array.from({ length: Math.floor(end) + 1 }, (_, second) => second);
    const ticks = seconds.map((second) => `<span style="left:${percent(second / end)}">${second}</span>`);
    const axis = `<tr aria-hidden="true"><td>seconds</td><td class="plot"><div class="axis">${ticks.join('')}</div></td></tr>`;
    const table = `<table class="lanes terms"><tbody>${rows.join('\n')}</tbody><tfoot>${axis}</tfoot></table>`;
    const signs = nodes.flatMap(({ periods }) => periods.flatMap(({ signs }) => signs));
    return figureHtml(table, caption, legendHtml(signs));
  },
  terminal(use) {
    const { caption, nodes } = periodsOf(use);
    const rows = nodes.map(({ node, periods }) => `- ${node}: ${periods.map(wordsOf).join(', ')}`);
    return [caption, '', ...rows].join('\n');
  },
};

function periodsOf({ argument, report }: Use) {
  const { caption, rows } = figureData(argument);
  const nodes = rows.map(([node = '', ...cells]) => {
    const starts = cells.map((cell) => Number(cell.split(' ')[0]));
    const periods = cells.slice(0, -1).map((cell, at): Period => {
      const words = cell.split(' ').slice(1);
      const signs = words.filter((word): word is Sign => word in SIGNS);
      const term = words.find((word) => /^\d+$/.test(word)) ?? '';
      const from = starts[at]!;
      const to = starts[at + 1]!;
      if (signs.length === 0 || !(from < to))
        report(`"${cell}" should look like "2.5 leader 1", and each time must be later than the one before`);
      return { from, to, signs, term };
    });
    return { node, periods };
  });
  const end = Math.max(...nodes.flatMap(({ periods }) => periods.map(({ to }) => to)));
  return { caption, nodes, end };
}

/** The longest label that fits in the bar. */
function textOf({ from, to, term }: Period, end: number): string {
  const share = (to - from) / end;
  if (!term || share < 0.04) return '';
  return share < 0.12 ? term : `term ${term}`;
}

/** `leader in term 2 from 3.1 to 9 s` */
function wordsOf({ from, to, signs, term }: Period): string {
  const role = signs.map((sign) => SIGNS[sign]).join(' and ');
  return `${role}${term && ` in term ${term}`} from ${from} to ${to} s`;
}
