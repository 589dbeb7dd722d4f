import { ExitCode, UserError } from '../../machine/user-error.ts';

/**
 * @param text `500ms`, `5s`, `5 seconds`, or `2m`
 * @returns ms
 * @throws UserError for anything else
 */
export function parseDuration(text: string): number {
  const [, number, unit] = /^(\d+(?:\.\d+)?) ?(ms|s|m)$/.exec(text.replace(/sec(ond)?s?$/, 's')) ?? [];
  if (number !== undefined) return Number(number) * { ms: 1, s: 1_000, m: 60_000 }[unit as 'ms' | 's' | 'm'];
  throw new UserError(`"${text}" isn't a duration.`, {
    code: 'bad-duration',
    fix: 'Write it with a unit, like 500ms, 5s, or 2m.',
    exitCode: ExitCode.usage,
  });
}

/**
 * @param text `30%` or `0.3`
 * @returns 0..1
 */
export function parseShare(text: string): number {
  const [, number, percent] = /^(\d+(?:\.\d+)?)(%)?$/.exec(text) ?? [];
  const share = Number(number) / (percent ? 100 : 1);
  if (share >= 0 && share <= 1) return share;
  throw new UserError(`"${text}" isn't a percentage.`, {
    code: 'bad-share',
    fix: 'Write it like 30% or 0.3.',
    exitCode: ExitCode.usage,
  });
}
