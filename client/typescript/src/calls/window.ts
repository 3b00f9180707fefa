// Counts a meter's calls, so that the buyer never signs for more than one window beyond the answers that it has.
import { check } from "../error.js";

/** One call's place in the window. It stays taken while the call may have been charged without an answer. */
export type Place = { total: number; inDoubt: boolean; isPaid: boolean; sinceMs: number };

const AT_ONCE_MAX = 64;

export class Window {
  received = 0;
  private readonly places = new Map<string, Place>();
  private readonly running = new Set<string>();
  private readonly counted = new Set<string>();
  private queue: Promise<unknown> = Promise.resolve();
  private wake?: () => void;

  constructor(
    readonly calls: number,
    private readonly size: number,
  ) {}

  /** Waits for room. A call that `mayRepeat` is remembered, so that its stored answer is not counted again. */
  async within<T>(id: string, mayRepeat: boolean, work: (place: Place) => Promise<T>): Promise<T> {
    const mustWait = () => this.running.has(id) || this.running.size >= AT_ONCE_MAX || !this.hasRoom(id);
    const place = await this.inTurn(mustWait, () => this.take(id));
    try {
      return await work(place);
    } finally {
      this.running.delete(id);
      if (!place.inDoubt) this.places.delete(id);
      if (place.isPaid && !this.counted.has(id)) {
        this.received++;
        if (mayRepeat) this.counted.add(id);
      }
      this.wake?.();
    }
  }

  /** Waits for the calls that have begun or wait for room. */
  drain(): Promise<void> {
    return this.inTurn(
      () => true,
      () => undefined,
    );
  }

  private inTurn<T>(mustWait: () => boolean, then: () => T): Promise<T> {
    const turn = this.queue.then(async () => {
      while (this.running.size > 0 && mustWait()) await new Promise<void>((resolve) => (this.wake = resolve));
      return then();
    });
    this.queue = turn.catch(() => undefined);
    return turn;
  }

  private take(id: string): Place {
    // A used-up meter still returns stored answers, so the seller is asked.
    check(
      this.hasRoom(id) || this.places.size === 0,
      "CALL_WINDOW_FULL",
      "too many calls have no known outcome; repeat them with their ids, or close this API and open it again",
    );
    const place = this.places.get(id) ?? { total: 0, inDoubt: false, isPaid: false, sinceMs: performance.now() };
    this.places.set(id, place);
    this.running.add(id);
    place.total = Math.min(this.calls, this.received + this.places.size);
    return place;
  }

  private hasRoom(id: string): boolean {
    return this.places.has(id) || this.places.size < Math.min(this.size, this.calls - this.received);
  }
}
