/** Matches commands, such as "dsc verify", but not prose, such as "dsc couldn't tell". */
const SUGGESTION = new RegExp(
  String.raw`(?<=^|[\s"'(\`]|\x1b\[\d+m)(?<!npx\s)dsc(?="|\s(?:--help|${[
    ...['book', 'call', 'chaos', 'chat', 'completion', 'doctor', 'exercise', 'help', 'hint', 'list', 'logs'],
    ...[
      'next',
      'progress',
      'quiz',
      'replay',
      'reset',
      'simulate',
      'solution',
      'start',
      'status',
      'stop',
      'verify',
    ],
    'watch',
  ].join('|')})(?![\w-]))`,
  'gm',
);

/** Puts `npx` before the commands in a text, so that they work even if dsc isn't on PATH. */
export function withNpx(text: string): string {
  return text.replace(SUGGESTION, 'npx dsc');
}
