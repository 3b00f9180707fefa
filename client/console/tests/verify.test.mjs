// A lawyer checks the vouchers of a real trade, on a node's page and offline. The page may say only what they prove.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { pathToFileURL } from 'node:url';
import { rightProofs } from './right-proofs.mjs';
import { files, startStage } from './stage.mjs';

const TITLE = '<img src=x onerror=alert(1)>';
let drops = 0;

async function verdict(page, buffer) {
  const name = `file-${++drops}`;
  await page.locator('[type=file][multiple]').setInputFiles({ name, buffer, mimeType: 'application/octet-stream' });
  return page.locator('article .notice', { hasText: name }).innerText();
}

async function trade(stage) {
  const [owner, seller, buyer] = [
    await stage.play('member', ['owner']),
    await stage.play('member', ['seller']),
    await stage.play('member', ['buyer', 10_000]),
  ];
  const asset = await stage.play('asset', [owner], { identifier: TITLE });
  const listing = await stage.play('listing', [
    owner,
    asset,
    seller,
    await stage.play('operate', [owner, asset, seller]),
  ]);
  const order = await stage.play('order', [buyer, listing]);
  const prove = async (...words) => {
    const file = join(stage.profile, `proof-${++drops}`);
    await stage.play('cli', [
      'prove',
      ...words,
      '-o',
      file,
      ...(['state', 'receipt', 'trade'].includes(words[0]) ? ['--as', 'X-REGULATOR'] : []),
    ]);
    return readFileSync(file);
  };
  const send = async (as, operation) => {
    const stdin = JSON.stringify({ as, operations: [operation] });
    return JSON.parse(
      (await stage.play('cli', ['--json', 'submit', '--file', '-', '--wait', 'sealed'], { stdin, check: false }))
        .stdout,
    ).id;
  };
  const { content } = (await stage.play('get', [`/v1/assets/${asset}`])).asset;
  const refused = await send('X-DATA-EXCHANGE', { settle_order: { order } });
  const unsettled = await prove('state', `order/${order}`);
  await stage.play('do', [seller, 'deliver'], { order, delivered: content });
  await stage.play('do', [buyer, 'accept_delivery'], { order, received: content });
  const settlement = await send('X-DATA-EXCHANGE', { settle_order: { order } });
  return {
    owner,
    order,
    buyer,
    seller,
    asset,
    prove,
    refused,
    settlement,
    unsettled,
    settled: await prove('state', `order/${order}`),
  };
}

test('Verify', async (t) => {
  const stage = await startStage();
  t.after(() => stage.close());
  const { owner, order, buyer, seller, asset, prove, refused, settlement, unsettled, settled } = await trade(stage);
  const page = await stage.open('#/verify');

  await t.test('names and titles need vouchers of their own', async () => {
    assert.match(
      await verdict(page, settled),
      RegExp(`Verified\\s+${buyer} bought a licence for ${asset} from ${seller} for ¥100.00 on \\d+ \\w+ \\d{4}`),
    );
    assert(!(await page.innerText('main')).includes(TITLE));
    const cover = await prove('receipt', settlement, '--html');
    assert((await verdict(page, cover)).includes(`bought a licence for “${TITLE}”`));
    assert.equal(await page.locator('main img').count(), 0);
    assert.match(await verdict(page, Buffer.from(`${cover}<p data-voucher="AAAA">`)), /Not verified/);
  });

  await t.test("a trade's voucher brings its names and title", async () => {
    const voucher = await prove('trade', settlement);
    for (const file of [voucher, await prove('trade', settlement, '--html')]) {
      assert.match(await verdict(page, file), /Verified\s+“.+” bought a licence for “<img .+” from “.+” for ¥100.00/);
    }
    assert.equal(await page.locator('main img').count(), 0);
    assert.match(await page.innerText('article'), /does not prove .* that nothing was refunded/);
    voucher[voucher.indexOf(TITLE)] ^= 1;
    assert.match(await verdict(page, voucher), /Not verified/);
  });

  await t.test('a genuine voucher of something else never reads as a purchase', async () => {
    assert.match(await verdict(page, unsettled), /ordered a licence .* As of height \d+ .* not as settled/);
    assert.match(await verdict(page, await prove('receipt', refused)), /refused this transaction/);
    assert.match(
      await verdict(page, await prove('state', `right/${asset}/X-STRANGER`)),
      /X-STRANGER had never been granted/,
    );
    assert.match(await verdict(page, await prove('checkpoint')), /Block \d+ is final/);
    assert.match(await verdict(page, await prove('trust')), /proves no trade/);
  });

  await t.test('the absence of a misspelt key denies nobody a right', async () => {
    for (const key of [
      `right/${asset}./${buyer}`,
      `right/${asset}/${buyer},`,
      `right/${asset}/${buyer.toLowerCase()}`,
    ]) {
      assert.match(await verdict(page, await prove('state', key)), /the ledger had no record "right/);
    }
  });

  await t.test('changed, short and empty files are refused', async () => {
    for (const bytes of [
      settled.map((byte, at) => (at === settled.length >> 1 ? byte ^ 1 : byte)),
      settled.subarray(0, -1),
      Buffer.alloc(0),
    ]) {
      assert.match(await verdict(page, bytes), /Not verified/);
    }
  });

  await t.test('the downloaded verifier works offline, and another digest withdraws its verdict', async () => {
    const copy = await stage.open(pathToFileURL(await stage.save(page, 'offline verifier')), {
      language: 'zh',
      phone: true,
    });
    await copy.context().setOffline(true);
    assert.match(await verdict(copy, settled), /验证通过[^]*¥100.00/);
    assert(await copy.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await copy.fill('#anchor', 'ab'.repeat(32));
    await copy.getByText('不属于您信任的账本').waitFor();
  });

  await t.test('a blank verifier waits for a digest, which can be scanned', async () => {
    const blank = await stage.open(pathToFileURL(join(files, 'verify.html')));
    const checked = verdict(blank, settled);
    await blank.getByText('Not checked yet').waitFor();
    await page.getByRole('link', { name: 'The ledger is in order' }).click();
    const buffer = await page.getByRole('img', { name: 'QR code' }).screenshot({ caret: 'initial' });
    await blank
      .getByLabel('A picture of the QR code')
      .setInputFiles({ name: 'code.png', mimeType: 'image/png', buffer });
    assert.match(await checked, /Verified/);
  });

  await rightProofs(t, stage, await stage.open('#/verify'), verdict, { owner, seller, buyer, asset, order });
});
