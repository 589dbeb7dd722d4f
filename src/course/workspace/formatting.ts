/** Tells what a formatter did to a file from what a person did. It only decides which files a message names. */

/** Words and operators, in code and in comments. Formatters add and remove quotes, brackets, and separators. */
const TOKEN = /\w+|[^\s\w'"`(){},;|\\]/g;

/** Our own files, up to the empty line after their last import. */
const THROUGH_IMPORTS = /(?<![\s\S])[\s\S]*^(import|from) [\s\S]*?\n\n/m;

/**
 * Whether a text is one of ours in another layout. Its imports can be in another order, but a new comment is an edit.
 * @param ours a file as dsc writes it
 */
export function isOnlyReformatted(text: string, ours: string): boolean {
  const headLength = tokensOf(THROUGH_IMPORTS.exec(ours)?.[0] ?? '').length;
  const normalize = (source: string) => {
    const tokens = tokensOf(source);
    return [...tokens.slice(0, headLength).sort(), ...tokens.slice(headLength)].join(' ');
  };
  return normalize(text) === normalize(ours);
}

function tokensOf(source: string): string[] {
  return source.match(TOKEN) ?? [];
}
