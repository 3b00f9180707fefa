// Decides the total that each call signs for: the paid answers that we have, plus the calls that are pending.
// SECURITY: the seller chooses the window, so the window can only hold calls back. It never raises a total.
import { check } from "../error.js";

/** A call that runs, or that may have been charged without an answer. */
export type PendingCall = { total: number; inDoubt: boolean; isPaid: boolean; sinceMs: number };

const AT_ONCE_MAX = 64;

export class CallWindow {
  received = 0;
  private readonly pending = new Map<string, PendingCall>();
  private readonly running = new Set<string>();
  private readonly counted = new Set<string>();
  private queue: Promise<unknown> = Promise.resolve();
  private wake?: () => void;

  constructor(
    readonly calls: number,
    private readonly size: number,
  ) {}

  /** Waits for room. A call that `mayRepeat` is remembered, so that its stored answer is not counted again. */
  async within<T>(id: string, mayRepeat: boolean, work: (call: PendingCall) => Promise<T>): Promise<T> {
    const mustWait = () => this.running.has(id) || this.running.size >= AT_ONCE_MAX || !this.hasRoom(id);
    const call = await this.inTurn(mustWait, () => this.take(id));
    try {
      return await work(call);
    } finally {
      this.running.delete(id);
      if (!call.inDoubt) this.pending.delete(id);
      if (call.isPaid && !this.counted.has(id)) {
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

  private take(id: string): PendingCall {
    // A used-up meter still returns stored answers, so the seller is asked.
    check(
      this.hasRoom(id) || this.pending.size === 0,
      "CALL_WINDOW_FULL",
      "too many calls have no known outcome; repeat them with their ids, or close this API and open it again",
    );
    const call = this.pending.get(id) ?? { total: 0, inDoubt: false, isPaid: false, sinceMs: performance.now() };
    this.pending.set(id, call);
    this.running.add(id);
    call.total = Math.min(this.calls, this.received + this.pending.size);
    return call;
  }

  private hasRoom(id: string): boolean {
    return this.pending.has(id) || this.pending.size < Math.min(this.size, this.calls - this.received);
  }
}

// Released programs may import these names.
export { type PendingCall as Place, CallWindow as Window };
