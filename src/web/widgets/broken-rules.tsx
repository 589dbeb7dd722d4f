import { type TimeWords, violationWords } from '../../observe/model/violations.ts';
import { withNpx } from '../../observe/model/with-npx.ts';
import type { Violation } from '../../systems/display.ts';
import { pageOf } from './page-of.ts';

/** A sentence for each broken rule, with a link to its section of the book. */
export function BrokenRules({
  violations,
  timeWords,
}: {
  violations: readonly Violation[];
  timeWords?: TimeWords;
}) {
  return (
    <div class="ui-violations" aria-live="polite">
      {violations.map((violation) => (
        <p key={violation.text}>
          {withNpx(violationWords(violation, timeWords))}{' '}
          <a href={pageOf(violation.chapter)}>Read about the rule</a>
        </p>
      ))}
    </div>
  );
}
