/** Reads of the same thing can end in any order. So that an older one never overwrites a newer one, only the latest counts. */
export class LatestRead {
  #latest = new AbortController();

  /** @returns a signal that aborts once this read is outdated. From then on, its result or error has to be dropped. */
  begin(): AbortSignal {
    this.cancel();
    this.#latest = new AbortController();
    return this.#latest.signal;
  }

  /** Makes the read that's in progress outdated, without beginning another. */
  cancel(): void {
    this.#latest.abort();
  }
}
