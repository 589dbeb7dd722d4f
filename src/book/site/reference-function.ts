import { type Definition, dedent } from '../../course/derive/our-versions.ts';
import type { ReferenceFunction } from '../../course/derive/reference-functions.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { inOneLine } from '../../course/source/declaration.ts';
import { readStatements, withoutComments } from '../../course/source/statements.ts';

/** Fits our version of a function into one line. Python needs its line breaks, so there, it calls a copy at the end of the file. */
export function referenceFunctionFor({ name, text }: Definition, language: Language): ReferenceFunction {
  const code = dedent(text);
  if (language === 'typescript') return { line: inOneLine(withoutComments(code, language)), appendix: '' };
  const head = readStatements(withoutComments(code, language), language)[0]!.text;
  const call = `${head.startsWith('async') ? 'await ' : ''}_our_${name}(**locals())`;
  return { line: `${inOneLine(head)} return ${call}`, appendix: code.replace(name, `_our_${name}`) };
}
