/** Reads what one of our own files declares. It relies on the formatters' layout, so it isn't for learners' code. */
import type { Language } from '../lessons/languages.ts';

/** A type, a function, a constant, or a member of a type. */
export interface Declaration {
  name: string;
  /** On one line, without a body: `hasMajority(count: number, size: number): boolean`. */
  signature: string;
  /** Its docstring on one line. It can be empty. */
  doc: string;
  /** From 1. */
  line: number;
  members: Declaration[];
}

const MODIFIERS =
  /^(?:(?:export|declare|readonly|static|override|abstract|get) )*(async )?(?:function |def )?/;
const NAME = /^(?:async )?(?:(?:interface|class|type|const) )?(?!import |from |if )([#\w]+)/;
const HAS_MEMBERS = /^(class|interface) /;

/** @returns the declarations at the file's top level, in order */
export function declarationsIn(source: string, language: Language): Declaration[] {
  return readLevel(source.split('\n'), 0, language);
}

/** @param offset how many of the file's lines come before these, which have no indentation in common */
function readLevel(lines: readonly string[], offset: number, language: Language): Declaration[] {
  // A docstring's lines could look like declarations.
  const code = lines
    .join('\n')
    .replace(/""".*?"""|\/\*\*.*?\*\/|(?<=^|\s)(\/\/|#) [^\n]*/gs, (text) => text.replace(/./g, ''))
    .split('\n');
  const starts = code.flatMap((line, n) => (/^[#@\w]/.test(line) ? n : []));
  return starts.flatMap((start, index) => {
    const end = starts[index + 1] ?? lines.length;
    const bodyAt = start + linesOfHead(code.slice(start, end));
    let signature = inOneLine(code.slice(start, bodyAt).join('\n'))
      .replace(MODIFIERS, '$1')
      .replace(/( \{\}?|;|:( \.\.\.)?)$/, '');
    if (code[start - 1] === '@property') signature = signature.replace('(self) ->', ':');
    const name = NAME.exec(signature)?.[1];
    if (!name) return [];
    const body = lines.slice(bodyAt, end);
    const doc =
      language === 'python'
        ? /^\s*"""(.*?)"""/s.exec(body.join('\n'))?.[1]
        : commentAbove(lines.slice(0, start));
    const inside = body.map((line) =>
      line.startsWith(' ') ? line.slice(language === 'python' ? 4 : 2) : '',
    );
    const members = HAS_MEMBERS.test(signature) ? readLevel(inside, offset + bodyAt, language) : [];
    const declaration = {
      name,
      signature: signature.replace(/\(self(, )?/, '('),
      doc: inOneLine(doc ?? ''),
      line: offset + start + 1,
      members,
    };
    return name === '__init__' ? [declaration, ...attributesIn(body, declaration)] : declaration;
  });
}

/** How many lines a declaration takes up to its body, or to its end if it has none. */
function linesOfHead(lines: readonly string[]): number {
  const isValue = /^(export )?(type|const) /.test(lines[0] ?? '');
  const isLast = (line: string, n: number) => {
    if (isValue) return line.endsWith(';') && !lines[n + 1]?.trim().match(/^(?!export |const |type )./);
    return /^\S.*(?<![([,]|= \{|: \{)$/.test(line);
  };
  const last = lines.findIndex(isLast);
  return (last < 0 ? lines.findLastIndex((line) => line.trim() !== '') : last) + 1;
}

function commentAbove(lines: readonly string[]): string | undefined {
  if (!lines.at(-1)?.endsWith('*/')) return undefined;
  const comment = lines.slice(lines.findLastIndex((line) => line.startsWith('/**'))).join('\n');
  return comment.replace(/^\/\*\*|\*\/$|^ \*(?!\/)/gm, '');
}

/** The attributes that a Python constructor sets. One that only stores a parameter has that parameter's type. */
function attributesIn(body: readonly string[], { signature, line }: Declaration): Declaration[] {
  return body.flatMap((text, n) => {
    const [, name, hint, value = ''] = /^ {4}self\.(\w+)(?:: (.+?))? = (.*)/.exec(text) ?? [];
    if (!name) return [];
    const type = hint ?? (/^\w+$/.test(value) ? typeOf(value, signature) : undefined);
    const doc =
      /^\s*"""(.*)"""/.exec(body[n + 1] ?? '')?.[1] ?? /^\s*# (.*)/.exec(body[n - 1] ?? '')?.[1] ?? '';
    return { name, signature: type ? `${name}: ${type}` : `${name} = ${value}`, doc, line, members: [] };
  });
}

/** The type that a signature gives to a parameter. */
export function typeOf(name: string, signature: string): string | undefined {
  return new RegExp(String.raw`[( ]${name}\??: (.+?)(?=, (\w+\??:|[{*])| = |\)(:| ->|$))`).exec(
    signature,
  )?.[1];
}

function inOneLine(text: string): string {
  return text
    .trim()
    .replace(/([([])\n\s*|,?\n\s*([)\]])/g, '$1$2')
    .replace(/\s+/g, ' ');
}
