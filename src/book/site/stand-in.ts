import { type Definition, dedent } from '../../course/derive/our-versions.ts';
import type { StandIn } from '../../course/derive/stand-ins.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { withoutComments } from '../../verify/source/statements.ts';

/** Fits our version of a function into two or three lines. Python needs its line breaks, so there, it calls a copy at the end of the file. */
export function standInFor({ name, text }: Definition, language: Language): StandIn {
  const indent = text.slice(0, text.search(/\S/));
  const end = language === 'python' ? text.indexOf(':\n') : text.search(/\)(: .*)? \{\n/);
  const bodyAt = text.indexOf('\n', end);
  const signature = indent + inOneLine(text.slice(0, bodyAt));
  if (language === 'typescript') {
    const body = inOneLine(withoutComments(text.slice(bodyAt, -1), language));
    return { lines: [signature, `${indent}  ${body}`, `${indent}}`], appendix: '' };
  }
  const call = `${/^\s*async /.test(text) ? 'await ' : ''}_our_${name}(**locals())`;
  return {
    lines: [signature, `${indent}    return ${call}`],
    appendix: dedent(text).replace(`def ${name}`, `def _our_${name}`),
  };
}

function inOneLine(code: string): string {
  return code.trim().replace(/\s*\n\s*/g, ' ');
}
