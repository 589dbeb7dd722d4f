import { parseLanguages } from '../src/course/lessons/languages.ts';
import { availableSessions } from '../src/course/lessons/sessions.ts';
import type { Alteration, Of } from './alteration.ts';
import { shareOf } from './shard.ts';

/** The options that `mutants.ts` and `variants.ts` share, for `parseArgs`. */
export const CHOICE = {
  session: { type: 'string' },
  lang: { type: 'string' },
  only: { type: 'string' },
  every: { type: 'string', default: '1' },
  runtime: { type: 'string', default: 'simulated' },
  'from-scratch': { type: 'boolean', default: false },
} as const;

interface Choice {
  session?: string;
  lang?: string;
  only?: string;
  every: string;
}

/** The options that choose this session and this language again, for a command in a message. */
export function choiceWords({ session, lang }: Choice): string[] {
  return [...(session ? ['--session', session] : []), ...(lang ? ['--lang', lang] : [])];
}

/** The mutants or variants that the command line asks for. If there are none, this process exits with code 2. */
export async function choose<Kind extends Alteration>(
  alterationsOf: (session: number) => Promise<Of<Kind>[]>,
  { session, lang, only, every }: Choice,
): Promise<Of<Kind>[]> {
  const sessions = session ? [Number(session)] : await availableSessions();
  const languages = parseLanguages(lang ?? 'mixed');
  const all = (await Promise.all(sessions.map(alterationsOf))).flat();
  const wanted = all.filter(({ language, id }) => languages.includes(language) && (!only || id === only));
  const chosen = shareOf(wanted, Number(every));
  if (chosen.length > 0) return chosen;
  console.error('Nothing to verify: these options match no mutant or variant.');
  process.exit(2);
}
