/** The parts that verdicts are made of. */
import type { ComponentChild } from 'preact';
import { typeErrorsTitle } from '../../verify/report/wording.ts';
import type { TypeErrors } from '../../verify/result.ts';

export type Row = [label: string, content: ComponentChild];

/** Rows without content are left out. */
export function Rows({ rows }: { rows: Row[] }) {
  const filled = rows.filter(([, content]) => content);
  if (filled.length === 0) return null;
  return <dl>{filled.map(([label, content]) => [<dt>{label}</dt>, <dd>{content}</dd>])}</dl>;
}

/** Text with `code` in it. */
export function WithCode({ text }: { text: string }) {
  return <span>{text.split(/`([^`]+)`/).map((part, n) => (n % 2 === 1 ? <code>{part}</code> : part))}</span>;
}

/** The address of a check's replay. */
export function replayOf(run: string, check: string): string {
  return `?${new URLSearchParams({ run, check })}`;
}

export function TypeErrorsView({ errors }: { errors: TypeErrors }) {
  const lines = errors.first.map(({ file, line, message }) => [
    <br />,
    <code>{`${file}:${line}`}</code>,
    `: ${message}`,
  ]);
  return (
    <span>
      {typeErrorsTitle(errors)}:{lines}
    </span>
  );
}
