// What this browser remembers of an order across a reload. Nothing depends on it, so a browser may refuse to store it.

/**
 * `checked` is the fingerprint of the file that was saved, and `differs` says how that is not as described.
 * `use` is the reference of a use whose download is unfinished.
 */
type Topic = 'checked' | 'differs' | 'use';

export function recall(topic: Topic, order: string): string | undefined {
  try {
    return localStorage.getItem(`sanquan-${topic}-${order}`) ?? undefined;
  } catch {
    return undefined;
  }
}

export function remember(topic: Topic, order: string, value?: string): void {
  try {
    if (value) localStorage.setItem(`sanquan-${topic}-${order}`, value);
    else localStorage.removeItem(`sanquan-${topic}-${order}`);
  } catch {
    // The reader is then asked for the file, or to sign another use.
  }
}
