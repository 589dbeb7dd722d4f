import { escapeHtml } from '../../web/drawing/escape-html.ts';
import { CAPTION } from './transcript.ts';

/** Roles in a node's output: `"state":"leader"`, but not the key `"leader":` or `kill-leader`. */
const ROLES = /(?<![\w-])(leader|candidate|follower|killed|isolated)(?![\w-]|&quot;:)/g;
/** CSS classes of roles, where they differ from the role's name. */
const SIGNS: Readonly<Record<string, string>> = { killed: 'dead', isolated: 'cut' };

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
      return lineHtml(html.replace(ROLES, roleHtml).replace(/,(?=&quot;|\{)/g, ',<wbr>'));
    });
  return `<pre class="terminal"><code class="nohighlight">${lines.join('')}</code></pre>`;
}

function lineHtml(html: string, indent = 0): string {
  return `<span class="line"${indent > 0 ? ` style="--in:${indent}"` : ''}>${html}\n</span>`;
}

function numberHtml(comment: string, number: string): string {
  return `<span class="at" data-n="${number}">${comment}</span>`;
}

function roleHtml(word: string): string {
  return `<span class="role ${SIGNS[word] ?? word}">${word}</span>`;
}
