import { Chalk, type ChalkInstance } from 'chalk';
import { Lexer, type Token } from 'marked';

const PLAIN = new Chalk({ level: 0 });

/**
 * Renders inline Markdown for a terminal: properties, hints, and questions. Without colors, code keeps its
 * backticks.
 * @param paint without it, the text has no escape sequences, so it can be cut
 */
export function inline(markdown: string, paint: ChalkInstance = PLAIN): string {
  return inlineTokens(Lexer.lexInline(markdown), paint);
}

export function inlineTokens(tokens: readonly Token[], paint: ChalkInstance): string {
  return tokens.map((token) => render(token, paint)).join('');
}

function render(token: Token, paint: ChalkInstance): string {
  const text = 'tokens' in token && token.tokens ? inlineTokens(token.tokens, paint) : lineOf(token);
  switch (token.type) {
    case 'strong':
      return paint.bold(text);
    case 'em':
      return paint.italic(text);
    case 'codespan':
      return paint.level > 0 ? paint.cyan(text) : `\`${text}\``;
    case 'link':
      return /^https:/.test(token.href) && token.href !== token.text ? `${text} (${token.href})` : text;
    case 'html':
      return '';
    default:
      return text;
  }
}

/** Removes the line breaks of the source. */
function lineOf(token: Token): string {
  return 'text' in token ? token.text.replaceAll('\n', ' ') : '';
}
