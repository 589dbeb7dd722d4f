import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { figureData, figureHtml } from '../../web/drawing/figure.ts';
import type { Directive } from '../directives/directive.ts';

/**
 * A picture in `book/src/pictures/` (`npm run pictures`), for light and dark themes. Only for pages in a folder, such as `reference/`.
 *
 * ```
 * {{#picture The caption.
 * panel | What the picture shows, for readers who can't see it.
 * }}
 * ```
 */
export const picture: Directive = {
  html({ argument, report }) {
    const { caption, rows } = figureData(argument);
    const [name, description] = rows[0] ?? [];
    if (!name || !description) report('a picture needs a row such as "panel | what the picture shows"');
    const images = ['light', 'dark'].map(
      (theme) =>
        `<img class="for-${theme}" src="../pictures/${name}-${theme}.png" alt="${escapeHtml(description ?? '')}" loading="lazy">`,
    );
    return figureHtml(images.join('\n'), caption);
  },
  markdown({ argument }) {
    const { caption, rows } = figureData(argument);
    const [name, description] = rows[0] ?? [];
    return `![${description}](../pictures/${name}-light.png)\n\n*${caption}*`;
  },
  terminal({ argument }) {
    const { rows } = figureData(argument);
    return `*${rows[0]?.[1] ?? ''}* (a picture in the browser: \`dsc book\`)`;
  },
};
