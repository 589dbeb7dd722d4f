import { expect, test } from 'vitest';
import { verifySolution } from '../../../accuracy/verify-solution.ts';
import { outcomeAs } from '../../support/outcomes.ts';

const ATTEMPTS = {
  typescript: {
    file: 'messaging/retry.ts',
    replace: [
      [
        '  const ceiling =',
        "  process.getBuiltinModule('fs').appendFileSync('debug.log', 'pause');\n  const ceiling =",
      ],
    ],
  },
  python: {
    file: 'messaging/retry.py',
    replace: [['    ceiling: float =', '    open("debug.log", "a").close()\n    ceiling: float =']],
  },
} as const;

test.each(['typescript', 'python'] as const)(
  "a file for debugging that a container can't write doesn't fail a check (%s)",
  async (language) => {
    const alteration = { id: 'debug-file', session: 1, language, ...ATTEMPTS[language] };
    const { verdict, results } = await verifySolution({
      session: 1,
      languages: [language],
      runtime: 'docker',
      alteration,
      only: 'paused-peer',
    });
    expect(verdict).toBe('inconclusive');
    expect(outcomeAs('inconclusive', results[0]).why).toMatch(
      new RegExp(`${alteration.file}:\\d+.*debug\\.log`),
    );
  },
);
