export const FIRST_PAUSE_MILLIS = 100;
const MAX_PAUSE_MILLIS = 5000;

/** The time since every node began to fail, with growing pauses before they are all tried again. */
export class Outage {
  readonly #since = performance.now();
  #pauseMillis = FIRST_PAUSE_MILLIS;

  hasLasted(millis: number): boolean {
    return performance.now() - this.#since >= millis;
  }

  async pause(signal?: AbortSignal): Promise<void> {
    // The random part keeps the clients of a node that restarts from all returning at the same moment.
    await pause(this.#pauseMillis * (0.5 + Math.random() / 2), signal);
    this.#pauseMillis = Math.min(2 * this.#pauseMillis, MAX_PAUSE_MILLIS);
  }
}

/** Ends early if the signal is aborted. */
export function pause(millis: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(done, signal?.aborted ? 0 : millis);
    signal?.addEventListener("abort", done);
    function done(): void {
      clearTimeout(timer);
      signal?.removeEventListener("abort", done);
      resolve();
    }
  });
}
