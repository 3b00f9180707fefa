// Goal: the sums on a seller's and an owner's pages equal books that were kept beside the ledger.
// Method: tests/e2e/sum_cases.py plays a seeded market with refunds, new prices, complaints and a product.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { startStage } from './stage.mjs';

let stage, books;

before(async () => {
  stage = await startStage();
  books = await stage.play('booked_market', [Number(process.env.SANQUAN_SEED ?? 2)]);
});
after(() => stage?.close());

async function compare(page, address, wanted, awaited = 'received') {
  await page.evaluate(() => (location.hash = '#/verify'));
  await page.locator('[data-sum]').first().waitFor({ state: 'detached' });
  await page.evaluate((hash) => (location.hash = hash), address);
  await page.locator(`[data-sum=${awaited}]`).first().waitFor();
  for (const figure of await page.locator('[data-sum]').all()) {
    const [name, text] = [await figure.getAttribute('data-sum'), await figure.innerText()];
    assert.equal(
      parseInt(text.replace('−', '-').replace(/[^\d-]/g, '')),
      wanted[name],
      `${address}: ${name} is ${text}, not ${wanted[name]}`,
    );
  }
}

test('every sum equals the books', async () => {
  for (const [party, income] of Object.entries(books.incomes)) {
    const page = await stage.open('#/', { as: party });
    for (const address of ['#/products', '#/finance']) await compare(page, address, income);
    for (const [asset, sums] of Object.entries(party === books.seller ? books.assets : {}))
      await compare(page, `#/product/${asset}?tab=customers`, sums, 'net');
  }
});
