/**
 * Quotes text if needed, so that it's one word in a command that the user can copy. On Windows, it works in PowerShell
 * and in cmd. Only if the text has a character that either one expands in double quotes, it's for PowerShell alone.
 */
export function shellWord(text: string, platform: NodeJS.Platform = process.platform): string {
  if (platform !== 'win32') return posixWord(text);
  if (/^[\p{L}\p{M}\p{N}_:.\\/][\p{L}\p{M}\p{N}_:.\\/-]*$/u.test(text)) return text;
  // PowerShell takes typographic quotes for plain ones.
  return /[$`"“”„]|%.*%/.test(text) ? `'${text.replace(/['‘’‚‛]/g, '$&$&')}'` : `"${text}"`;
}

function posixWord(text: string): string {
  if (/^(?!=)[\p{L}\p{M}\p{N}_@%+=:,./-]+$/u.test(text)) return text;
  return `'${text.replaceAll("'", `'\\''`)}'`;
}
