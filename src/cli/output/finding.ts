import type { Context } from '../context.ts';
import { paragraph } from './paragraph.ts';

/** Something that `dsc doctor` has found out. */
export interface Finding {
  subject: string;
  /** `note` is worth knowing, but not a problem. */
  state: 'good' | 'note' | 'bad';
  text: string;
  fix?: string;
}

/** A finding with its mark, and its fix below it. */
export function findingLines({ subject, state, text, fix }: Finding, { paint, width }: Context): string[] {
  const mark = { good: paint.green('✔'), note: paint.yellow('•'), bad: paint.red('✖') }[state];
  const first = paragraph(`${mark} ${subject.padEnd(10)} `, text, width);
  return fix ? [first, paint.dim(paragraph(' '.repeat(13), fix, width))] : [first];
}
