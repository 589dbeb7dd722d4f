/** Runs tasks one at a time, in the order they were added. */
export class Queue {
  #last: Promise<unknown> = Promise.resolve();

  /**
   * @param task starts when all earlier tasks have finished, even if some of them failed
   * @returns what the task returns
   */
  run<T>(task: () => Promise<T>): Promise<T> {
    const ended = this.#last.then(task, task);
    this.#last = ended;
    return ended;
  }

  /** Waits until the tasks that have been added so far have finished, or failed. */
  idle(): Promise<void> {
    return this.run(async () => {});
  }
}
