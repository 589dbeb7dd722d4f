import { readFile } from 'node:fs/promises';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { packagePath } from '../../machine/package-root.ts';
import { inlineHtml } from '../../web/drawing/figure.ts';
import { type FigureScript, parseFigureScript } from '../../web/player/figure-script.ts';
import { setupOf } from '../../web/player/figure-setup.ts';
import type { Directive, Use } from '../directives/directive.ts';
import { pictureOf } from './picture.ts';

/**
 * `{{#cluster raft-election}}`: a cluster that runs in the page and plays the script `book/clusters/raft-election.yaml`.
 * Without JavaScript, on paper, and in the terminal, it's a picture of the script's most important moment.
 * In Markdown, it's only the caption.
 */
export const cluster: Directive<Promise<string>> = {
  async html(use) {
    const script = await scriptOf(use);
    if (!script) return '';
    const setup = await setupOf(script);
    const { html } = await pictureOf(setup, script);
    return [
      `<figure class="figure cluster" data-session="${script.session}" id="cluster-${use.argument}">`,
      `<div class="cluster-still">${html}</div>`,
      // A "<" could end the element.
      `<script type="application/json">${JSON.stringify(setup).replaceAll('<', '\\u003c')}</script>`,
      `<figcaption>${inlineHtml(script.caption)}</figcaption>`,
      '</figure>',
    ].join('\n');
  },
  async terminal(use) {
    const script = await scriptOf(use);
    if (!script) return '';
    const { text } = await pictureOf(await setupOf(script), script);
    return `${text}\n\n${script.caption} (In the browser, you can play with this cluster: \`dsc book\`)`;
  },
  markdown: async (use) => `> ${(await scriptOf(use))?.caption}`,
};

async function scriptOf({ argument, report }: Use): Promise<FigureScript | undefined> {
  const file = `book/clusters/${argument}.yaml`;
  const text = await readFile(packagePath(file), 'utf8').catch(ifMissing(undefined));
  if (text === undefined) {
    report(`there is no ${file}`);
    return undefined;
  }
  const { script, problems } = parseFigureScript(file, text);
  for (const { line, message } of problems) report(`${file}:${line}: ${message}`);
  return problems.length === 0 ? script : undefined;
}
