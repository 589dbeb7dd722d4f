import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node';

/** Vitest's usual report, but with only one numbered line for each file that passes. */
export class ProgressReporter extends DefaultReporter {
  #files = 0;
  #done = 0;

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#files = specifications.length;
  }

  protected override printTestModule(file: TestModule): void {
    this.#done += 1;
    const count = `${String(this.#done).padStart(String(this.#files).length)}/${this.#files}`;
    this.log(`${count} ${this.getStateSymbol(file)} ${timeAndName(file)}`);
    if (file.state() === 'failed') super.printTestModule(file);
  }
}

/** The time for a file, including its imports, ms. */
export function msOf(file: TestModule): number {
  const { setupDuration, collectDuration, duration } = file.diagnostic();
  return setupDuration + collectDuration + duration;
}

/** For example, `  3.2 s  test/quick/unit/machine/files/lock.test.ts`. */
export function timeAndName(file: TestModule): string {
  return `${(msOf(file) / 1_000).toFixed(1).padStart(5)} s  ${file.relativeModuleId}`;
}
