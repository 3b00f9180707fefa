// Follows a page's requests, so that a test can wait for their answers or have them arrive out of order.
import assert from 'node:assert/strict';

const READS_MAX = 100;
const QUIET_MS = 60;

/** Runs in the page, before its scripts. With a seed, it delays a quarter of the requests as a busy machine would. */
export function watchReads(seed) {
  const { fetch } = window;
  const reads = (window.testReads = { begun: 0, open: 0, last: '' });
  let state = seed;
  const random = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  function delayed(send) {
    if (!seed || random() >= 0.25) return send();
    const delayMs = random() * 800;
    const pause = () => new Promise((done) => setTimeout(done, delayMs));
    // A late request may see a newer block than those that began with it, and a late answer an older one.
    return random() < 0.5 ? pause().then(send) : send().finally(pause);
  }
  window.fetch = (target, options) => {
    const answer = delayed(() => fetch(target, options));
    if (String(target).endsWith('/v1/status')) return answer; // The page polls it without end.
    reads.last = String(target);
    reads.begun++;
    reads.open++;
    return answer.finally(() => reads.open--);
  };
}

/** Waits until the page has read all that it wants to. Until then, it shows ids in place of names. */
export async function settled(page) {
  const readsNow = () => page.evaluate(() => window.testReads);
  const first = await readsNow();
  for (let before = first; ; ) {
    await page.waitForTimeout(QUIET_MS);
    await page.waitForFunction(() => !window.testReads.open && !document.querySelector('[aria-busy=true]:not(button)'));
    const now = await readsNow();
    if (!before.open && now.begun === before.begun) return;
    assert(now.begun - first.begun < READS_MAX, `the page keeps reading ${now.last}`);
    before = now;
  }
}
