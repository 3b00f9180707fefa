// Times the first page of the running network SANQUAN_PROFILE, for tests/bench/shop_bench.py. Prints one JSON line per visit.
import { startStage } from './stage.mjs';

const VISITS = 6;
const stage = await startStage();
try {
  for (let visit = 0; visit < VISITS; visit++) {
    const page = await stage.browser.newPage(); // Each has an empty cache.
    await page.addInitScript(() => {
      window.shown = new Promise((resolve) => {
        const look = () =>
          document.querySelector('[data-test=offer]')
            ? requestAnimationFrame(() => resolve(performance.now()))
            : requestAnimationFrame(look);
        look();
      });
    });
    await page.goto(stage.url);
    await page.locator('[data-test=offer]').first().waitFor();
    const measured = await page.evaluate(async () => {
      const reads = performance.getEntriesByType('resource');
      return {
        shown_ms: await window.shown,
        route_ms: reads.find(({ name }) => name.includes('/v1/shop')).duration,
        files: reads.map(({ name }) => new URL(name).pathname),
      };
    });
    console.log(JSON.stringify(measured));
    if (visit === 0) await stage.shot(page, 'shop-large');
    await page.close();
  }
} finally {
  await stage.close();
}
