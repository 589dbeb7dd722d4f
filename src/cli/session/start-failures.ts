import { codeFrame } from '../../stack/startup/code-frame.ts';
import type { CodePlace } from '../../stack/startup/own-code.ts';
import { foldFailures, isLoadFailure, type StartFailure } from '../../stack/startup/start-failure.ts';
import { sameProblemWords, startFailureTitle } from '../../verify/report/wording.ts';
import { type Page, paragraph, unbroken } from '../output/paragraph.ts';

export interface StartFailuresPage extends Page {
  /** Shortens an absolute path if possible. */
  shownPath: (path: string) => string;
}

const INDENT = '  ';

/** Explains why nodes didn't start. Failures that several nodes share appear only once. */
export function startFailures(failures: readonly StartFailure[], page: StartFailuresPage): string[] {
  const { paint, width, shownPath } = page;
  const text = (words: string) => paragraph(INDENT, words, width);
  return foldFailures(failures).flatMap(({ failure, others }, index) => {
    const { error, healthCheck, detail, printed, fix = error?.fix } = failure;
    const lines = [paint.red.bold(paragraph('✖ ', startFailureTitle(failure), width)), ''];
    if (healthCheck) lines.push(text(`${healthCheck.request}: ${healthCheck.reason}`));
    if (detail) lines.push(text(detail));
    if (healthCheck && error) lines.push('');
    if (error?.place) {
      const { file, line, column } = error.place;
      lines.push(text(paint.bold(unbroken(`${shownPath(file)}:${line}:${column}`))));
    }
    if (error) lines.push(text(error.message));
    if (error?.place) lines.push('', ...sourceLines(error.place, page));
    if (failure.isBuild) lines.push(...printed!);
    else if (printed) lines.push(text('It printed:'), ...printed.map((line) => INDENT + INDENT + line));
    if (fix) lines.push('', paragraph('  Fix: ', fix, width));
    if (others.length > 0 && !isLoadFailure(failure)) lines.push('', text(sameProblemWords(others)));
    return index > 0 ? ['', ...lines] : lines;
  });
}

function sourceLines(place: CodePlace, { paint, width }: Page): string[] {
  const margin = INDENT + INDENT;
  const frame = codeFrame(place, width - margin.length);
  return [
    margin + paint.dim(frame.number) + frame.source,
    margin + paint.dim(frame.margin) + frame.indent + paint.red(frame.carets),
  ];
}
