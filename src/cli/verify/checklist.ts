import { formatTrack } from '../../course/workspace/track.ts';
import type { Plan } from '../../verify/engine.ts';
import { statusOf } from '../../verify/outcome.ts';
import type { CheckResult } from '../../verify/result.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import type { Context } from '../context.ts';
import { inline } from '../output/inline.ts';
import { type Page, paragraph, unbroken } from '../output/paragraph.ts';
import type { ProgressLine } from '../output/progress.ts';
import { seconds } from '../output/rows.ts';
import { markOf } from '../output/status-mark.ts';

/**
 * Prints the results of the checks. In a terminal, also shows the current one. Checks that pass share a line,
 * unless they were asked for by name, or with `--verbose`. Without a terminal, that line grows by a dot for each.
 * All functions that work share a line, too. What isn't written yet is left to the summary, except with `--all`.
 */
export class Checklist {
  readonly #plan: Plan;
  readonly #context: Context;
  readonly #spinner: ProgressLine;
  readonly #isBrief: boolean;
  /** The checks of the current phase. */
  #ids: string[] | undefined;
  /** Results that will share a line, and aren't printed yet. */
  #functions: CheckResult[] = [];
  #passed: CheckResult[] = [];
  #hasLeftSimulation = false;
  /** When the phase began, or the latest line was printed, ms. Checks run in parallel, so their own times don't add up. */
  #lineBeganAt = 0;

  constructor(plan: Plan, spinner: ProgressLine, context: Context) {
    this.#plan = plan;
    this.#context = context;
    this.#spinner = spinner;
    this.#isBrief = plan.whole && !context.verbose;
  }

  show(event: VerifyEvent): void {
    switch (event.type) {
      case 'started':
        this.#printHeading(event.runtime);
        this.#lineBeganAt = performance.now();
        this.#ids = event.checks.map(({ id }) => id);
        break;
      case 'check-started': {
        const ids = this.#ids ?? [];
        this.#spin(
          `${ids.indexOf(event.id) + 1}/${ids.length} ${inline(event.property).replaceAll('`', '')}`,
        );
        break;
      }
      case 'check-finished':
        this.#add(event.result);
        break;
      case 'step':
        this.flush();
        this.#spin(event.text);
        break;
      case 'phase-finished':
      case 'finished':
        this.flush();
    }
  }

  /** Prints the results that are waiting for their line. Call it at the end, even after an error. */
  flush(): void {
    const context = this.#context;
    this.#spinner.stop();
    if (this.#functions.length > 0) context.print(functionsLine(this.#functions, this.#endLine(), context));
    if (this.#passed.length > 0) {
      const lead = context.isTTY ? `  ${markOf('pass', context)}` : '';
      context.print(`${lead} ${passedText(this.#passed, this.#endLine(), context)}`);
    }
    this.#functions = [];
    this.#passed = [];
  }

  /** @returns how long the learner has waited for this line, ms */
  #endLine(): number {
    const began = this.#lineBeganAt;
    this.#lineBeganAt = performance.now();
    return this.#lineBeganAt - began;
  }

  #spin(text: string): void {
    if (this.#context.isTTY) this.#spinner.step(text);
  }

  #printHeading(runtime: string): void {
    const { paint, print } = this.#context;
    const { target, seed, extension } = this.#plan;
    const isFirstPhase = this.#ids === undefined;
    this.#spinner.stop();
    if (isFirstPhase) {
      print(paint.bold(`Session ${target.lesson.number}: ${target.lesson.title}`));
      if (extension) print(paint.bold(`Extend it: ${extension.title}`));
      print(paint.dim(`${formatTrack(target)} · seed ${seed}`));
    }
    if (isFirstPhase || !this.#isBrief) print('');
    const titles: Record<string, string> = { simulated: 'In virtual time', build: 'Building' };
    print(paint.bold(titles[runtime] ?? `On live nodes (runtime ${runtime})`));
  }

  #add(result: CheckResult): void {
    const { outcome } = result;
    const { paint, print, width } = this.#context;
    switch (outcome.kind) {
      case 'passed':
        this.#addPassed(result);
        break;
      case 'to-write':
      case 'to-build':
        if (this.#plan.all) this.#printLine(result);
        break;
      case 'not-judged':
        // Say once why live nodes will now judge everything. The summary has all other reasons.
        if (outcome.reason !== 'not-simulated' || this.#hasLeftSimulation) break;
        this.#hasLeftSimulation = true;
        this.#printLine(result);
        // A loop gets a warning of its own.
        if (outcome.isLoop) break;
        print(paint.dim(paragraph('    ', outcome.why, width)));
        if (
          outcome.package &&
          this.#plan.phases === 'both' &&
          this.#plan.target.track.simulation === 'optional'
        )
          print(paint.dim(paragraph('    ', "That's fine: you can pass on live nodes alone.", width)));
        break;
      default:
        this.#printLine(result);
    }
  }

  #addPassed(result: CheckResult): void {
    const context = this.#context;
    const { functions, checks } = this.#plan;
    if (checks.length > 0 && functions.some(({ id }) => id === result.id)) {
      this.#functions.push(result);
      if (result.id === functions.at(-1)?.id) this.flush();
    } else if (this.#isBrief) {
      if (this.#functions.length > 0) this.flush();
      if (!context.isTTY)
        context.stdout.write(this.#passed.length === 0 ? `  ${markOf('pass', context)} .` : '.');
      this.#passed.push(result);
    } else {
      this.#printLine(result);
    }
  }

  #printLine(result: CheckResult): void {
    this.flush();
    this.#endLine();
    this.#context.print(checkLine(result, this.#context));
  }
}

function checkLine(result: CheckResult, { paint, width }: Page): string {
  const checkStatus = statusOf(result.outcome);
  const mark = markOf(checkStatus, { paint });
  if (checkStatus === 'unwritten')
    return paragraph(`  ${mark} `, paint.dim(inline(result.property, paint)), width);
  const again = result.attempts > 1 ? `, ${result.attempts} attempts` : '';
  return paragraph(
    `  ${mark} `,
    `${inline(result.property, paint)} ${paint.dim(unbroken(`${seconds(result.ms)}${again}`))}`,
    width,
  );
}

function passedText(results: readonly CheckResult[], ms: number, { paint }: Page): string {
  return `${results.length} ${results.length === 1 ? 'check' : 'checks'} passed ${paint.dim(seconds(ms))}`;
}

/** A single line for all functions that work. */
function functionsLine(results: readonly CheckResult[], ms: number, { paint, width }: Page): string {
  const names = results.map(({ id }) => id).join(', ');
  const text = `Your functions do what they should: ${names} ${paint.dim(unbroken(seconds(ms)))}`;
  return paragraph(`  ${markOf('pass', { paint })} `, text, width);
}
