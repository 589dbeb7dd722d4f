// biome-ignore-all lint/suspicious/noControlCharactersInRegex: this module exists to find them

/** A style (SGR), or a control character other than a tab or the end of a line. */
const CONTROL = /\x1b\[([\d;:]*)m|(?![\t\n]|\r(?:\x1b\[\d*m)*(?:\n|$))\p{Cc}/gu;

/** Bold, dim, italic, underline, the basic colors except black and white, and the codes that end them. */
const READABLE_STYLE = /^(?:[0-4]?|2[2-4]|3[1-69]|9[0-6])(?:;(?:[0-4]|3[1-6]))*$/;

/**
 * Makes text safe for a terminal. Much of what dsc prints comes from nodes, and an escape sequence in it could
 * write to the clipboard or redraw the screen. Control characters are spelled as in JSON (`\u001b`), so JSON
 * keeps its meaning.
 * @param color whether to keep styles; those that could hide text are always left out
 */
export function printable(text: string, color: boolean): string {
  return text.replace(CONTROL, (found, style: string | undefined) => {
    if (style === undefined) return `\\u${found.charCodeAt(0).toString(16).padStart(4, '0')}`;
    return color && READABLE_STYLE.test(style) ? found : '';
  });
}
