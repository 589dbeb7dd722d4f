import { LANGUAGES, type Language } from '../../course/lessons/languages.ts';

/** Part of a page: plain text, a fenced block, or one of our directives. */
export type Piece = { kind: 'text'; line: number; text: string } | Fence | DirectivePiece;

export interface DirectivePiece {
  kind: 'directive';
  line: number;
  text: string;
  name: string;
  argument: string;
}

export interface Fence {
  kind: 'fence';
  line: number;
  text: string;
  /** The text after the opening marks: `typescript`. */
  info: string;
  code: string;
}

/** The language of a short example that isn't from the solutions: `python,fragment`. Undefined for any other piece. */
export function fragmentLanguage(piece: Piece): Language | undefined {
  return LANGUAGES.find((language) => piece.kind === 'fence' && piece.info === `${language},fragment`);
}

const FENCE = /^( {0,3})(`{3,}|~{3,})\s*([^`]*)$/;
const DIRECTIVE_OPENS = /^\{\{#([a-z_]+)\s*(.*)$/;

/**
 * Splits a page of Markdown into pieces. Joining their texts restores the page. A directive,
 * `{{#name argument}}`, starts on a new line, and its argument can span several lines. Directives inside a
 * fence are treated as text.
 */
export function piecesOf(markdown: string): Piece[] {
  const lines = markdown.split('\n');
  const pieces: Piece[] = [];
  let text: string[] = [];
  const endText = (line: number) => {
    if (text.length > 0) pieces.push({ kind: 'text', line: line - text.length, text: text.join('\n') });
    text = [];
  };
  for (let index = 0; index < lines.length; index++) {
    const last = fenceEnd(lines, index) ?? directiveEnd(lines, index);
    if (last === undefined) {
      text.push(lines[index]!);
      continue;
    }
    endText(index + 1);
    pieces.push(pieceAt(lines.slice(index, last + 1), index + 1));
    index = last;
  }
  endText(lines.length + 1);
  return pieces;
}

/**
 * The index of the last line of the fence that starts here, if one does. As in CommonMark, an unclosed fence
 * runs to the end.
 */
function fenceEnd(lines: string[], index: number): number | undefined {
  const [, , marks] = FENCE.exec(lines[index]!) ?? [];
  if (!marks) return undefined;
  const closes = new RegExp(`^ {0,3}\\${marks[0]}{${marks.length},}\\s*$`);
  for (let at = index + 1; at < lines.length; at++) if (closes.test(lines[at]!)) return at;
  return lines.length - 1;
}

function directiveEnd(lines: string[], index: number): number | undefined {
  if (!DIRECTIVE_OPENS.test(lines[index]!)) return undefined;
  const found = lines.findIndex((line, at) => at >= index && line.trimEnd().endsWith('}}'));
  return found === -1 ? undefined : found;
}

function pieceAt(lines: string[], line: number): Piece {
  const text = lines.join('\n');
  const fence = FENCE.exec(lines[0]!);
  if (fence) {
    const closed = lines.length > 1 && /^\s*(`{3,}|~{3,})\s*$/.test(lines.at(-1)!);
    const code = lines.slice(1, closed ? -1 : undefined).join('\n');
    return { kind: 'fence', line, text, info: fence[3]!.trim(), code };
  }
  const [, name = '', argument = ''] = /^\{\{#([a-z_]+)\s*([\s\S]*?)\s*\}\}\s*$/.exec(text) ?? [];
  return { kind: 'directive', line, text, name, argument };
}
