import { stripVTControlCharacters } from 'node:util';
import widthOf from 'fast-string-width';
import { marked, type Token, type Tokens } from 'marked';
import { asTyped } from './as-typed.ts';
import { highlight } from './highlight.ts';
import { inlineTokens } from './inline.ts';
import { type Page, paragraph, wrap } from './paragraph.ts';

const INDENT = '  ';

/** Lays out Markdown for a terminal. */
export function renderMarkdown(markdown: string, page: Page): string {
  return blocks(marked.lexer(markdown), page).join('\n');
}

/**
 * Lays out paragraphs, lists, and other blocks as lines.
 * @param apart whether to put blank lines between blocks
 */
function blocks(tokens: readonly Token[], page: Page, apart = true): string[] {
  const rendered = tokens.map((token) => block(token, page)).filter((lines) => lines.length > 0);
  return rendered.flatMap((lines, index) => (apart && index > 0 ? ['', ...lines] : lines));
}

function block(token: Token, page: Page): string[] {
  const { paint, width } = page;
  switch (token.type) {
    case 'heading':
      return heading(token as Tokens.Heading, page);
    case 'paragraph':
    case 'text':
      return paragraph('', inlineTokens(token.tokens ?? [token], paint), width).split('\n');
    case 'list':
      return list(token as Tokens.List, page);
    case 'code':
      return code(token as Tokens.Code, page);
    case 'table':
      return table(token as Tokens.Table, page);
    case 'blockquote': {
      const quoted = blocks((token as Tokens.Blockquote).tokens, { paint, width: width - 2 });
      return quoted.map((line) => `${paint.dim('│')} ${line}`);
    }
    case 'hr':
      return [paint.dim('─'.repeat(Math.min(width, 40)))];
    default:
      return [];
  }
}

/** Underlines the title and the main headings, so that they stand out even without colors. */
function heading({ depth, tokens }: Tokens.Heading, { paint, width }: Page): string[] {
  const lines = paragraph('', inlineTokens(tokens, paint), width).split('\n');
  const longest = Math.max(...lines.map((line) => widthOf(line)));
  const rule = { 1: '═', 2: '─' }[depth]?.repeat(longest);
  return [...lines.map((line) => paint.bold(line)), ...(rule ? [paint.dim(rule)] : [])];
}

function list({ items, ordered, start, loose }: Tokens.List, { paint, width }: Page): string[] {
  return items.flatMap((item, index) => {
    const lead = `${INDENT}${ordered ? `${Number(start) + index}.` : '•'} `;
    const lines = blocks(item.tokens, { paint, width: width - lead.length }, loose);
    const hung = lines.map((line, at) => (at === 0 ? lead : ' '.repeat(lead.length)) + line);
    return loose && index > 0 ? ['', ...hung] : hung;
  });
}

/**
 * Commands after a `$` stay whole, so that they can be copied. Other long lines continue with a deeper
 * indent.
 */
function code({ lang = '', text }: Tokens.Code, { paint, width }: Page): string[] {
  const room = width - INDENT.length;
  const colored = highlight(text, lang, paint);
  return colored.split('\n').flatMap((line) => {
    const plain = stripVTControlCharacters(line);
    if (lang === 'console' && plain.startsWith('$ ')) return INDENT + paint.bold(asTyped(plain));
    if (widthOf(plain) <= room) return INDENT + line;
    const indent = ' '.repeat(plain.search(/\S/));
    const further = `${INDENT}${indent}${INDENT}${INDENT}`;
    const rows = wrap(line.replace(indent, ''), width - further.length).split('\n');
    return rows.map((row, at) => (at === 0 ? INDENT + indent : further) + row);
  });
}

/** If the table is wider than the terminal, wraps the cells, and puts blank lines between the rows. */
function table({ header, rows, align }: Tokens.Table, { paint, width }: Page): string[] {
  const texts = [header, ...rows].map((row) => row.map(({ tokens }) => inlineTokens(tokens, paint)));
  const natural = header.map((_, column) => Math.max(...texts.map((row) => widthOf(row[column]!))));
  const widths = fitted(natural, width - INDENT.length * (header.length - 1));
  const lines = texts.map((row) => {
    const cells = row.map((text, column) => wrap(text, widths[column]!, { hard: true }).split('\n'));
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, at) =>
      cells
        .map((cell, column) => {
          const text = cell[at] ?? '';
          const rest = ' '.repeat(Math.max(0, widths[column]! - widthOf(text)));
          return align[column] === 'right' ? rest + text : text + rest;
        })
        .join(INDENT)
        .trimEnd(),
    );
  });
  const [titles = [], ...body] = lines;
  const apart = body.some(({ length }) => length > 1);
  return [
    ...titles.map((line) => paint.bold(line)),
    paint.dim(widths.map((each) => '─'.repeat(each)).join(INDENT)),
    ...body.flatMap((row, index) => (apart && index > 0 ? ['', ...row] : row)),
  ];
}

/** Shrinks the widest columns until all of them fit. */
function fitted(natural: readonly number[], room: number): number[] {
  const capped = (most: number) => natural.map((width) => Math.min(width, most));
  let most = Math.max(...natural);
  while (most > 1 && capped(most).reduce((sum, width) => sum + width, 0) > room) most -= 1;
  return capped(most);
}
