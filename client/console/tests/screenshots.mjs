// Makes the manual's screenshots in both languages, at a portal with the market of showcase.mjs. It needs pngquant.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fileOf, openConsoleAs } from './clerk.mjs';
import { settled } from './reads.mjs';
import { makeBankStatement, Showcase } from './showcase.mjs';
import { startStage } from './stage.mjs';
import { cast } from './story.mjs';

const FOLDER = process.env.SANQUAN_SHOTS ?? fileURLToPath(new URL('../../../docs/images', import.meta.url));
const WINDOW = { width: 1120, height: 1400 };
const stage = await startStage({ portal: { host: true } });
let clerk;

async function become(who, address, site = '') {
  await clerk?.page.close();
  clerk = await openConsoleAs(stage, who, { address: `${site}#/nowhere` });
  await clerk.visit(address);
}

/** Runs in the page. A picture ends below the cards that begin above `line`, so that it cuts none of them. */
function findEnd(line) {
  const cards = [...document.querySelectorAll('main .card')].map((card) => card.getBoundingClientRect());
  return Math.max(line, ...cards.filter(({ top }) => top < line).map(({ bottom }) => Math.ceil(bottom) + 14));
}

async function shoot(name, line) {
  const { page } = clerk;
  await page.setViewportSize(WINDOW);
  await page.mouse.move(0, 0);
  await page.waitForFunction(() => !document.querySelector('.el-message'));
  for (const file of [`${name}.png`, `${name}.zh.png`]) {
    await settled(page);
    await page.evaluate(() => (document.activeElement.blur(), scrollTo(0, 0)));
    const clip = { x: 0, y: 0, width: WINDOW.width, height: await page.evaluate(findEnd, line) };
    const input = await page.screenshot({ clip, caret: 'initial' });
    writeFileSync(join(FOLDER, file), execFileSync('pngquant', ['--nofs', '--strip', '128', '-'], { input }));
    await page.locator('header [lang]').dispatchEvent('click');
  }
}

try {
  const market = new Showcase(stage);
  await market.stock();
  await market.openCustody();
  const { rain } = market.codes;

  await become(cast.buyer, 'shop');
  await shoot('shop', 600);
  await clerk.follow('Daily rainfall');
  await shoot('product', 400);
  await clerk.act('Buy');
  await clerk.sees('The file matches the registered fingerprint');
  await shoot('purchase', 760);
  await clerk.act('Accept and pay');
  await clerk.visit('finance');
  await shoot('finance', 600);
  const reference = await clerk.page.locator('[data-test=reference]').innerText();

  await become('X-SECTOR-AUTHORITY', 'shop');
  await market.askForReviews();
  await clerk.visit('inbox?kind=grade');
  // Opening the bell makes it count at once, and the second click closes it.
  await clerk.click(/^Your tasks/);
  await clerk.click(/^Your tasks: [1-9]/);
  await shoot('inbox', 400);
  await become('X-SECRECY-AUTHORITY', `product/${market.codes.wind}?tab=record`);
  await shoot('approval', 1000);

  await become(cast.seller, `product/${rain}?tab=sale`);
  await clerk.sees('Buyers can download');
  await shoot('sale', 600);
  await clerk.visit(`trace/${rain}`);
  await shoot('trace', 800);

  await market.raiseAlerts();
  await become('X-REGULATOR', 'alert');
  await shoot('alerts', 760);

  await become(cast.bank, 'bank', await stage.portal.ownConsole());
  await clerk.page.getByLabel('Statement file').setInputFiles(fileOf('statement.csv', makeBankStatement(reference)));
  await clerk.sees('Book the new lines');
  await shoot('bank', 860);
} finally {
  await stage.close();
}
