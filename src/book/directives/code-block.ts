import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { CAPTION } from './transcript.ts';

/** A role that a node reports, as in `"state": "leader"`. The same word in a sentence or as a key isn't one. */
const ROLE = /(?<=&quot;)(leader|candidate|follower)(?=&quot;(?!:))/g;
/** The status of a request that failed, as `dsc call` prints it: `-> 504 in 12 ms`. */
const ERROR_STATUS = /(?<=-&gt; )[45]\d\d\b/;

/**
 * Code as HTML. Each line is a separate element, so that a long one keeps its indentation when it wraps.
 * @param language the highlighter's name for it
 * @param numbered whether a `(1)` in the comment at the end of a line is shown as a number beside it
 */
export function codeBlock(language: string, code: string, numbered = false): string {
  const lines = code
    .trimEnd()
    .split('\n')
    .map((text) => {
      const indent = text.search(/\S/);
      const html = escapeHtml(text);
      return lineHtml(numbered ? html.replace(/(?:\/\/|#) \((\d+)\)$/, numberHtml) : html, indent);
    });
  return `<pre><code class="language-${language}">${lines.join('')}</code></pre>`;
}

/** Commands, each after a `$` or described in parentheses, and their output, as HTML. */
export function terminalBlock(record: string): string {
  const lines = record
    .trimEnd()
    .split('\n')
    .map((text) => {
      const html = escapeHtml(text);
      if (text.startsWith('$ ')) return `<span class="line typed"><i>$ </i>${html.slice(2)}\n</span>`;
      if (CAPTION.test(text)) return `<span class="line typed told">${html}\n</span>`;
      return lineHtml(outputHtml(html));
    });
  return `<pre class="terminal"><code class="nohighlight">${lines.join('')}</code></pre>`;
}

function lineHtml(html: string, indent = 0): string {
  return `<span class="line"${indent > 0 ? ` style="--in:${indent}"` : ''}>${html}\n</span>`;
}

function numberHtml(comment: string, number: string): string {
  return `<span class="at" data-n="${number}">${comment}</span>`;
}

/** Marks roles and failed requests in a line of output, and lets JSON wrap between its fields. */
function outputHtml(html: string): string {
  return html
    .replace(ROLE, '<span class="role $&">$&</span>')
    .replace(ERROR_STATUS, '<b class="error-status">$&</b>')
    .replace(/,(?=&quot;|\{)/g, ',<wbr>');
}
