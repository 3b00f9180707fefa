// The console's player for tests/stories: a person who buys in Chromium, and names with a code what the pages say.
import { createInterface } from 'node:readline';
import { Clerk } from './clerk.mjs';
import { startStage } from './stage.mjs';

const PAGE_PATIENCE_MS = 30_000;
const ENDINGS = {
  ALREADY_BOUGHT: /You already (bought|hold)/,
  INSUFFICIENT_FUNDS: /Your balance is \S+ short/,
  ACCESS_CALLS_ONLY: /Your own program makes the calls/,
  ORDER_SEALED: /A program on your computer handles this order/,
  SEALING_REQUIRED: /The seller delivers only sealed/,
  WRONG_CONTENT: /This is not the registered file/,
  SELLER_UNREACHABLE: /The seller.s service does not answer/,
};
const EARLIER_ORDERS = {
  ORDER_REFUNDED: /Your last order was refunded/,
  GRANT_EXPIRED: /The licence from your last order has ended/,
};

const stage = await startStage();
const page = await stage.open('#/verify');
const clerk = new Clerk(stage, page);
const { main } = clerk;
const button = (name) => main.getByRole('button', { name, exact: true });
const textsOf = (table) => Object.entries(table).map(([code, words]) => [code, main.getByText(words)]);
const yuanIn = (text) => Number(/[\d,]+\.\d\d/.exec(text)[0].replaceAll(',', ''));

/** Waits for an ending or one of the `sights`, and returns its name. Earlier ones win. */
async function firstOf(sights, endings = ENDINGS) {
  const all = [...textsOf(endings), ...Object.entries(sights)];
  const any = all.map(([, locator]) => locator).reduce((one, other) => one.or(other));
  await any.first().waitFor();
  for (const [name, locator] of all) if (await locator.count()) return name;
  return firstOf(sights, endings);
}

const shiftClock = (ms) => page.evaluate((shift) => sessionStorage.setItem('clock', shift), ms);

/** Returns a code if the purchase ends on the product's page. */
async function order({ max_price, anew }) {
  const sights = { open: main.getByRole('link', { name: 'Open your order' }), buy: main.locator('[data-test=buy]') };
  const seen = await firstOf(sights, { ...ENDINGS, ...(!anew && EARLIER_ORDERS) });
  if (seen === 'open') return sights.open.click();
  if (seen !== 'buy') return seen;
  if (max_price && yuanIn(await main.locator('.price').first().innerText()) > yuanIn(max_price))
    return 'PRICE_ABOVE_LIMIT';
  await sights.buy.click();
  const next = await firstOf({ signing: page.locator('[data-test=signing]') });
  if (next !== 'signing') return next;
  await stage.sign(page);
}

async function receive() {
  const saved = main.getByText('The file matches the registered fingerprint');
  const sights = { saved, refund: button('Cancel and refund'), download: main.locator('[data-test=download]') };
  const seen = await firstOf(sights);
  if (seen !== 'refund' && seen !== 'download') return seen;
  await sights[seen].click();
  if (seen === 'download') return firstOf({ saved });
  await page.getByLabel('Reason').fill('It was not delivered in time.');
  await page.locator('.ui-form [type=submit]').click();
  await stage.sign(page);
  return 'ORDER_REFUNDED';
}

async function settle() {
  const sights = {
    OK: button('Download the voucher'),
    pay: button(/^\s*(Accept and pay|Confirm the renewal|Settle)\s*$/),
  };
  if ((await firstOf(sights, {})) === 'pay') {
    await sights.pay.click();
    await stage.sign(page);
  }
  return firstOf({ OK: sights.OK }, {});
}

/** Presses Renew, unless the page says that a renewal is under way. */
async function renew() {
  const sights = { underWay: main.getByText('Your renewal is under way'), renew: button('Renew') };
  await ((await firstOf(sights, {})) === 'renew' ? clerk.act('Renew') : clerk.follow('Open your order'));
}

async function refund(wish) {
  await visit(wish, `#/order/${wish.order}`);
  const all = main.getByText('The seller has given back ¥500.00');
  if ((await firstOf({ refund: button('Refund'), all }, {})) === 'all') return 'OK';
  await clerk.click('Refund');
  // The form may still hold the sum of an attempt that was given up.
  const sum = wish.money ?? (await page.getByText('You can give back up to').innerText());
  await clerk.fill({ Sum: yuanIn(sum).toFixed(2), Reason: 'A late day' });
  await clerk.click('Continue');
  const sights = { signing: page.locator('[data-test=signing]'), OK: page.getByText('This sum was refunded before') };
  if ((await firstOf(sights, {})) === 'signing') await stage.sign(page);
  return 'OK';
}

async function visit(wish, address) {
  await shiftClock(wish.clock_ms);
  await page.evaluate(() => (location.hash = '#/verify'));
  await page.reload();
  await stage.signIn(page, process.env.SANQUAN_MEMBER_ID);
  await page.evaluate((hash) => (location.hash = hash), address);
}

async function buy(wish) {
  await visit(wish, `#/product/${wish.listing}`);
  // Whatever the page saves first is the file, so a page that saved wrong bytes fails the story.
  const isSaved = new Promise((resolve) => page.once('download', (file) => resolve(file.saveAs(wish.out))));
  // A page has no setting for its patience, so its clock skips the rest of the wait.
  page.on('response', (answer) => {
    // A renewal first asks for one byte, without patience. The wait begins only with the download after that.
    const isOneByte = answer.url().includes('order=') && answer.request().headers().range === 'bytes=0-0';
    if (answer.url().includes('/v1/files/') && !answer.ok() && !isOneByte)
      return shiftClock(wish.clock_ms + PAGE_PATIENCE_MS - wish.patience_ms);
  });
  const seen = (await (wish.job === 'renew' ? renew() : order(wish))) ?? (await receive());
  return seen === 'saved' ? isSaved.then(settle) : seen;
}

try {
  await page.addInitScript(() => {
    const { now } = Date;
    Date.now = () => now() + Number(sessionStorage.getItem('clock'));
  });
  for await (const line of createInterface(process.stdin)) {
    const wish = JSON.parse(line);
    const code = await (wish.job === 'refund' ? refund(wish) : buy(wish)).catch((error) => error.message);
    for (const event of ['download', 'response']) await page.removeAllListeners(event, { behavior: 'wait' });
    console.log(JSON.stringify({ code, text: await main.textContent() }));
  }
} finally {
  await stage.close();
}
